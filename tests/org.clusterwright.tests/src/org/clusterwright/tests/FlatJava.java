package org.clusterwright.tests;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.cli.Main;

/** The headless class path for tests that need a process of their own: the libraries of releng/cli/libraries and our classes as they are being tested. */
public final class FlatJava {
	private static final Pattern ARTIFACT = Pattern
			.compile("<groupId>([^<]*)</groupId>\\s*<artifactId>([^<]*)</artifactId>\\s*<version>([^<]*)</version>");
	private static final Pattern BUNDLE = Pattern.compile("<module>(bundles/[^<]*)</module>");
	/** ./test names the class archive of the command line, which it has just built from the classes under test. With it, a JVM starts four times as fast. */
	private static final String ARCHIVE = System.getenv("TEST_CLASS_ARCHIVE");

	private FlatJava() {
	}

	/** The command that runs a main class in the JVM that runs this test; JVM options come first. */
	public static List<String> command(List<String> options, String main, String... args) {
		List<String> command = new ArrayList<>();
		command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
		command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dguice_bytecode_gen_option=DISABLED", "-Dclusterwright.root=" + Designs.root()));
		command.addAll(options);
		if (ARCHIVE != null && main.equals(Main.class.getName())) {
			// The archive needs the native access that the command line has. Other tests choose whether they have it.
			command.addAll(List.of("-XX:SharedArchiveFile=" + ARCHIVE, "-Xlog:disable", "--enable-native-access=ALL-UNNAMED"));
		}
		command.addAll(List.of("-cp", classPath(), main));
		command.addAll(List.of(args));
		return command;
	}

	/**
	 * They open faster than the libraries, and the archive fits only a class path that begins with them. Eclipse's own jars are left out, because they are signed: the JVM refuses
	 * a package that has both signed and unsigned classes.
	 */
	private static String withCommandLineJars(String path) {
		Path lib = Path.of(ARCHIVE).resolveSibling("lib");
		List<String> entries = new ArrayList<>(List.of(lib.resolve("clusterwright.jar").toString(), lib.resolve("openpgp.jar").toString()));
		Stream.of(path.split(":")).filter(entry -> !entry.contains("/org/eclipse/")).forEach(entries::add);
		return String.join(":", entries);
	}

	/** Runs the command line in a process of its own. Fails if it hangs. */
	public static Tool.Result clusterwright(Path directory, List<String> options, String... args) {
		return Tool.run(directory, command(options, "org.clusterwright.cli.Main", args).toArray(String[]::new));
	}

	public static String classPath() {
		String flat = System.getProperty("java.class.path");
		String path = !isUnderOsgi() && flat.contains("org.clusterwright.core") ? flat : ofTheBuild();
		return ARCHIVE == null ? path : withCommandLineJars(path);
	}

	/** Whether Tycho runs this test. */
	public static boolean isUnderOsgi() {
		return System.getProperty("osgi.framework") != null;
	}

	/** Under Tycho's OSGi the JVM's own class path holds only a launcher. */
	private static String ofTheBuild() {
		List<String> path = new ArrayList<>();
		BUNDLE.matcher(Designs.read("pom.xml")).results()
				.forEach(m -> path.add(Designs.root().resolve(m.group(1) + "/target/classes").toString()));
		// Tycho runs a test module in its own directory.
		path.add(Path.of("target/classes").toAbsolutePath().toString());
		String repository = System.getenv().getOrDefault("MAVEN_REPO_LOCAL", System.getProperty("user.home") + "/.m2/repository");
		List<String> libraries = Designs.read("releng/cli/libraries").lines().filter(l -> !l.startsWith("#")).toList();
		for (Matcher m = ARTIFACT.matcher(Designs.read("targetplatform/clusterwright.target")); m.find();) {
			if (libraries.contains(m.group(2))) {
				path.add(repository + "/" + m.group(1).replace('.', '/') + "/" + m.group(2) + "/" + m.group(3) + "/" + m.group(2) + "-" + m.group(3) + ".jar");
			}
		}
		return String.join(":", path);
	}
}
