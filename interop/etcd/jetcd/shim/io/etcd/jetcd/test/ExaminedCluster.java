package io.etcd.jetcd.test;

import io.etcd.jetcd.launcher.EtcdCluster;
import io.etcd.jetcd.launcher.EtcdContainer;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Processes that the command in ETCD_EXAMINED starts: see server.sh. */
final class ExaminedCluster implements EtcdCluster {
    private final String name;
    private final int size;
    private final boolean tls;
    private final List<String> flags;
    private final Path directory;
    private List<InetSocketAddress> addresses = List.of();

    ExaminedCluster(String name, int size, boolean tls, List<String> arguments) {
        this.name = name;
        this.size = size;
        this.tls = tls;
        this.flags = new ArrayList<>();
        for (int i = 0; i < arguments.size(); i += 2) {
            flags.add((arguments.get(i) + "=" + arguments.get(i + 1))
                    .replace("/etc/ssl/etcd/server.pem", certificate("etcd0.pem"))
                    .replace("/etc/ssl/etcd/server-key.pem", certificate("etcd0-key.pem")));
        }
        try {
            this.directory = Files.createTempDirectory("examined").resolve("cluster");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String certificate(String file) {
        return new File(ExaminedCluster.class.getResource("/ssl/cert/" + file).getPath()).toString();
    }

    private String run(List<String> words) {
        List<String> command = new ArrayList<>(List.of(System.getenv("ETCD_EXAMINED")));
        command.addAll(words);
        ProcessBuilder process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        if (tls) {
            process.environment().put("SERVER_CERT", certificate("etcd0.pem"));
            process.environment().put("SERVER_KEY", certificate("etcd0-key.pem"));
        }
        try {
            Process running = process.start();
            String out = new String(running.getInputStream().readAllBytes());
            if (running.waitFor() != 0) {
                throw new IllegalStateException(command + " has failed");
            }
            return out;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void start() {
        List<String> words = new ArrayList<>(List.of("start", directory.toString(), Integer.toString(size)));
        words.addAll(flags);
        addresses = run(words).lines()
                .map(line -> new InetSocketAddress("127.0.0.1", Integer.parseInt(line.substring(line.indexOf(':') + 1))))
                .toList();
    }

    @Override
    public void stop() {
        run(List.of("stop", directory.toString()));
    }

    @Override
    public void close() {
        run(List.of("kill", directory.toString()));
        try (Stream<Path> files = Files.walk(directory.getParent())) {
            files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String clusterName() {
        return name;
    }

    @Override
    public List<URI> clientEndpoints() {
        return addresses.stream()
                .map(it -> URI.create((tls ? "https" : "http") + "://127.0.0.1:" + it.getPort()))
                .toList();
    }

    /** server.sh gives each member a pair of adjacent ports. */
    @Override
    public List<URI> peerEndpoints() {
        return addresses.stream().map(it -> URI.create("http://127.0.0.1:" + (it.getPort() ^ 1))).toList();
    }

    @Override
    public List<EtcdContainer> containers() {
        List<EtcdContainer> containers = new ArrayList<>();
        addresses.forEach(it -> containers.add(new EtcdContainer("etcd" + containers.size(), it)));
        return containers;
    }
}
