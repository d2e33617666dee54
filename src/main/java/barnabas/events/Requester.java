package barnabas.events;

import barnabas.access.Client;

/**
 * Who has asked for a change. It travels between brokers with the request.
 *
 * @param principal such as {@code User:anna}
 * @param address the IP address of the client
 */
public record Requester(String principal, String address) {
    public static Requester of(Client client) {
        return new Requester(client.principal().toString(), client.address().getHostAddress());
    }
}
