package barnabas.it;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The program of a {@link ToolSession}: runs Kafka's tools one after the other, each as if it had its own process. It
 * has only their libraries.
 */
final class ToolRunner {
    /** Ends a tool that calls {@code exit}. */
    private static final class Ended extends Error {
        private static final long serialVersionUID = 1;
    }

    /** Keeps what the tool prints, until it ends. Tools catch all errors, and would also print that one. */
    private static final class Printed extends ByteArrayOutputStream {
        private Integer exitCode;

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            if (exitCode == null) {
                super.write(bytes, offset, length);
            }
        }

        @Override
        public synchronized void write(int value) {
            write(new byte[] {(byte) value}, 0, 1);
        }

        synchronized Ended end(int code) {
            exitCode = exitCode == null ? code : exitCode;
            return new Ended();
        }

        synchronized void moveTo(DataOutputStream results) throws IOException {
            results.writeInt(exitCode == null ? 0 : exitCode);
            results.writeInt(count);
            writeTo(results);
            results.flush();
            exitCode = null;
            reset();
        }
    }

    private ToolRunner() {}

    public static void main(String[] none) throws Exception {
        DataInputStream commands = new DataInputStream(System.in);
        DataOutputStream results = new DataOutputStream(System.out);
        Printed printed = new Printed();
        PrintStream console = new PrintStream(printed, true, StandardCharsets.UTF_8);
        System.setIn(InputStream.nullInputStream());
        System.setOut(console);
        System.setErr(console);
        catchExits(printed);
        for (String[] command = next(commands); command.length > 0; command = next(commands)) {
            run(command);
            printed.moveTo(results);
        }
    }

    private static void catchExits(Printed printed) throws ReflectiveOperationException {
        Class<?> exit = exitClass();
        Class<?> procedure = Class.forName(exit.getName() + "$Procedure");
        Object ending = Proxy.newProxyInstance(
                exit.getClassLoader(), new Class<?>[] {procedure}, (proxy, method, arguments) -> {
                    throw printed.end((int) arguments[0]);
                });
        exit.getMethod("setExitProcedure", procedure).invoke(null, ending);
    }

    /** Kafka 4.4 has moved the class. */
    private static Class<?> exitClass() throws ClassNotFoundException {
        try {
            return Class.forName("org.apache.kafka.common.utils.Exit");
        } catch (ClassNotFoundException moved) {
            return Class.forName("org.apache.kafka.common.utils.internals.Exit");
        }
    }

    private static String[] next(DataInputStream commands) throws IOException {
        try {
            String[] command = new String[commands.readInt()];
            for (int i = 0; i < command.length; i++) {
                command[i] = commands.readUTF();
            }
            return command;
        } catch (EOFException end) {
            return new String[0];
        }
    }

    private static void run(String[] command) throws Exception {
        String[] arguments = Arrays.copyOfRange(command, 1, command.length);
        try {
            Class.forName(command[0]).getMethod("main", String[].class).invoke(null, (Object) arguments);
        } catch (InvocationTargetException thrown) {
            if (!(thrown.getCause() instanceof Ended)) {
                throw thrown;
            }
        }
    }
}
