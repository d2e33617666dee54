package barnabas.server.config;

import barnabas.config.ConfigException;
import barnabas.management.access.Tls;
import barnabas.server.config.NodeConfig.Endpoint;
import barnabas.server.config.NodeConfig.Protection;
import barnabas.tls.BrokerCertificates;
import barnabas.tls.LiveCertificates;
import barnabas.tls.PortCertificates;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Declares what each certificate of a broker is used for, so that none is replaced by one that is unfit for that. */
record CertificateUses(NodeConfig config) {
    /** Throws a {@link ConfigException} if nobody could connect to a port. */
    void declare() {
        declareListener("kafka", config.protection(), config.advertised());
        config.listeners()
                .forEach((name, listener) ->
                        declareListener("kafka.listeners." + name, listener.protection(), listener.advertised()));
        Tls management = config.tls();
        if (management != null) {
            management.port().files().useForHost(config.management().host());
            // The seeds also name the other brokers, for which this certificate need not be valid.
            config.seeds().stream()
                    .map(Endpoint::host)
                    .filter(host -> host.equals(config.cluster().host())
                            || host.equals(config.advertised().host()))
                    .forEach(management.port().files()::useForHost);
        }
        BrokerCertificates brokers = config.brokerCertificates();
        if (brokers != null) {
            brokers.files().useForBroker(config.brokerId().value(), brokers.name());
            if (!config.isAlone()) {
                requireCa("tls", brokers.files());
            }
        }
    }

    /** Why the other brokers would refuse this one, one sentence each. It says what to do. */
    List<String> warnings() {
        List<String> faults = new ArrayList<>();
        BrokerCertificates brokers = config.brokerCertificates();
        Tls management = config.tls();
        if (config.isAlone()) {
            return faults;
        }
        if (brokers != null) {
            brokers.files().faultAsBroker().ifPresent(faults::add);
        }
        if (management != null && management.verifyNames()) {
            config.seeds().stream()
                    .filter(seed -> seed.port() == config.management().port())
                    .map(Endpoint::host)
                    .filter(host -> host.equals(config.cluster().host())
                            || host.equals(config.management().host()))
                    .forEach(
                            host -> management.port().files().faultForHost(host).ifPresent(faults::add));
        }
        return faults.stream()
                .map(fault ->
                        "other brokers refuse " + fault + ": replace it, such as with one from `barnabas certs broker`")
                .toList();
    }

    private void declareListener(String section, Protection protection, Endpoint advertised) {
        PortCertificates port = protection.certificates();
        if (port == null) {
            return;
        }
        port.files().useForHost(advertised.host());
        if (port.areRequiredOfClients()) {
            requireCa(section, port.files());
        }
    }

    private static void requireCa(String section, LiveCertificates files) {
        Optional<String> lack = files.caProblem();
        if (lack.isPresent()) {
            throw new ConfigException("nobody could connect with the CA of 'barnabas." + section + "': " + lack.get());
        }
    }
}
