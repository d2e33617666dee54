package barnabas.access;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the addresses in ACLs and quotas. It never asks a name server, because that would block a request's thread. */
public final class IpAddresses {
    private static final Pattern VERSION_4 = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}");

    private IpAddresses() {}

    /** Null if the text is not an address. */
    public static @Nullable InetAddress parse(String text) {
        // Java takes text in brackets for an IPv6 address or an error, and turns a mapped address into IPv4.
        String version6 = VERSION_4.matcher(text).matches() ? "::ffff:" + text : text;
        try {
            return InetAddress.getByName(text.startsWith("[") ? text : "[" + version6 + "]");
        } catch (UnknownHostException noAddress) {
            return null;
        }
    }
}
