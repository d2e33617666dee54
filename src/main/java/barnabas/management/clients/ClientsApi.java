package barnabas.management.clients;

import static barnabas.management.http.Endpoint.api;
import static barnabas.management.http.Endpoint.get;
import static barnabas.management.http.Guarded.requiresOnCluster;
import static barnabas.management.http.Json.respond;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;

import akka.http.javadsl.model.HttpRequest;
import barnabas.access.Acl;
import barnabas.access.Authorizer;
import barnabas.access.Users;
import barnabas.broker.MetadataCache;
import barnabas.management.http.Endpoint;
import barnabas.management.http.NameSearch;
import barnabas.management.http.NamedPage;
import barnabas.management.http.Parameters;
import barnabas.management.http.RequestLimits;
import barnabas.management.http.Subject;
import barnabas.quota.QuotaEntity;
import barnabas.quota.QuotaType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

/** {@code /api/users}, {@code /api/acls} and {@code /api/quotas}: lists in pages, from this broker's metadata. */
public record ClientsApi(MetadataCache metadata, Authorizer.Mode authorization) implements Subject {

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(api("users"), requiresOnCluster(DESCRIBE, request -> respond(users(request)))),
                get(api("acls"), requiresOnCluster(DESCRIBE, request -> respond(acls(request)))),
                get(api("quotas"), requiresOnCluster(DESCRIBE_CONFIGS, request -> respond(quotas(request)))));
    }

    private ClientViews.Users users(HttpRequest request) {
        Users users = metadata.image().users();
        NamedPage<String> page = page(request, users.names(), name -> name);
        return new ClientViews.Users(
                page.items().stream().map(name -> user(users, name)).toList(), page.next());
    }

    private static ClientViews.User user(Users users, String name) {
        List<ClientViews.Credential> credentials = new ArrayList<>();
        new TreeMap<>(users.credentials(name))
                .forEach((mechanism, credential) -> credentials.add(
                        new ClientViews.Credential(mechanism.mechanismName(), credential.iterations())));
        return new ClientViews.User(name, credentials);
    }

    private ClientViews.Acls acls(HttpRequest request) {
        NamedPage<Acl> page = page(request, metadata.image().acls().all(), ClientsApi::sortKey);
        return new ClientViews.Acls(
                authorization.name().toLowerCase(Locale.ROOT),
                page.items().stream()
                        .map(acl -> new ClientViews.Acl(
                                acl.principal(),
                                acl.host(),
                                acl.permission().name(),
                                acl.operation().name(),
                                acl.type().name(),
                                acl.pattern().name(),
                                acl.name()))
                        .toList(),
                page.next());
    }

    private static String sortKey(Acl acl) {
        return String.join(
                " ",
                acl.principal(),
                acl.type().name(),
                acl.name(),
                acl.pattern().name(),
                acl.operation().name(),
                acl.permission().name(),
                acl.host());
    }

    private ClientViews.Quotas quotas(HttpRequest request) {
        Map<QuotaEntity, ? extends Map<QuotaType, Double>> all =
                metadata.image().quotas().all();
        NamedPage<QuotaEntity> page = page(request, all.keySet(), QuotaEntity::toString);
        return new ClientViews.Quotas(
                page.items().stream()
                        .map(entity -> quota(entity, Objects.requireNonNull(all.get(entity))))
                        .toList(),
                page.next());
    }

    private static ClientViews.Quota quota(QuotaEntity entity, Map<QuotaType, Double> limits) {
        Map<String, Double> byName = new TreeMap<>();
        limits.forEach((type, limit) -> byName.put(type.key(), limit));
        return new ClientViews.Quota(entity.user(), entity.clientId(), entity.ip(), byName);
    }

    /** @param key sorts the items, and is searched for the parameter {@code contains} */
    private static <T> NamedPage<T> page(HttpRequest request, Collection<T> all, Function<T, String> key) {
        Map<String, String> parameters = Parameters.of(request);
        NameSearch search = NameSearch.of(parameters);
        // Each key is computed once, and not for each comparison.
        List<Map.Entry<String, T>> found = all.stream()
                .map(item -> Map.entry(key.apply(item), item))
                .filter(keyed -> search.test(keyed.getKey()))
                .toList();
        NamedPage<Map.Entry<String, T>> page = NamedPage.of(
                found, Map.Entry::getKey, RequestLimits.pageSize(parameters), parameters.getOrDefault("after", ""));
        return new NamedPage<>(page.items().stream().map(Map.Entry::getValue).toList(), false, page.next());
    }
}
