package concord.reliability.world;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The operator-controlled configuration of a member.
///
/// @param image the build to run
/// @param heapMegabytes the maximum heap size
/// @param settings options of `concord start` in addition to those for membership
public record Setup(Path image, int heapMegabytes, List<String> settings) {

    /// Keeps a copy.
    public Setup {
        settings = List.copyOf(settings);
    }

    /// Returns a copy with another build.
    public Setup image(Path other) {
        return new Setup(other, heapMegabytes, settings);
    }

    /// Returns a copy with another heap size.
    public Setup heapMegabytes(int other) {
        return new Setup(image, other, settings);
    }

    /// Returns a copy with an option, in place of any of the same name.
    public Setup with(String option) {
        List<String> all = new ArrayList<>(settings);
        all.removeIf(it -> it.startsWith(option.substring(0, option.indexOf('=') + 1)));
        all.add(option);
        return new Setup(image, heapMegabytes, all);
    }
}
