import concord.core.Concord;
import concord.core.Settings;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/// An application with an embedded store that it also serves. Arguments are settings: NAME=VALUE.
final class Application {
    static void main(String[] arguments) throws InterruptedException {
        Map<String, String> settings =
                Arrays.stream(arguments)
                        .map(argument -> argument.split("=", 2))
                        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        Concord concord = Concord.open(Settings.parse(settings));
        Runtime.getRuntime().addShutdownHook(new Thread(concord::close));
        IO.println("serving " + concord.serve());
        Thread.currentThread().join();
    }
}
