package org.clusterwright.remote.local;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Windows 10 and newer. */
public final class WindowsMachine implements LocalMachine {
	static final LocalMachine INSTANCE = new WindowsMachine(new NativeWindowsCalls());
	private static final Map<FileSystem, LocalMachine> SIMULATED = new ConcurrentHashMap<>();

	private final LocalFiles files;

	private WindowsMachine(WindowsCalls calls) {
		files = new WindowsFiles(calls);
	}

	/** For tests on any system: until the result is closed, the paths of a file system are on Windows. */
	public static Closeable simulate(FileSystem system, WindowsCalls calls) {
		SIMULATED.put(system, new WindowsMachine(calls));
		return () -> SIMULATED.remove(system);
	}

	static LocalMachine of(FileSystem system) {
		return SIMULATED.getOrDefault(system, LocalMachine.current());
	}

	@Override
	public LocalFiles files() {
		return files;
	}

	@Override
	public LocalConsole console() {
		return WindowsConsole.INSTANCE;
	}

	@Override
	public LocalSsh ssh() {
		return new WindowsSsh();
	}

	@Override
	public Optional<String> name() {
		return Optional.ofNullable(System.getenv("COMPUTERNAME"));
	}

	@Override
	public boolean runsOn(String bootId, String pidNamespace) {
		return false;
	}

	@Override
	public boolean isOwnClient(Socket accepted) throws IOException {
		return WindowsSockets.isOwnClient(accepted);
	}

	@Override
	public Optional<Path> program(String name, Map<String, String> environment) {
		// Unlike Path, File takes whatever installers have put into the variable.
		return Stream.of(variable(environment, "PATH").orElse("").replace("\"", "").split(";"))
				.map(folder -> new File(folder, name + ".exe")).filter(file -> file.isAbsolute() && file.isFile())
				.map(File::toPath).findFirst();
	}

	/** Not by HOME, which some shells set and the Start menu does not. */
	@Override
	public Path settings(Map<String, String> environment) {
		return Path.of(variable(environment, "APPDATA").orElse(System.getProperty("user.home") + "/AppData/Roaming"),
				"Clusterwright");
	}

	private static Optional<String> variable(Map<String, String> environment, String name) {
		return environment.keySet().stream().filter(name::equalsIgnoreCase).map(environment::get).findFirst();
	}

	@Override
	public Optional<String> whyNoPractice() {
		return Optional.of("Practice clusters need Linux on x86-64, and this is Windows.");
	}

	/** No name has a double quote, and cmd knows no single ones. */
	/** By its whole path, since Windows would first look in the current folder. */
	@Override
	public List<String> shell(String command) {
		return List.of(System.getenv().getOrDefault("ComSpec", "C:\\Windows\\System32\\cmd.exe"), "/d", "/c", command);
	}

	@Override
	public String quote(String file) {
		return file.matches("[\\p{L}\\w./:\\\\-]+") ? file : '"' + file + '"';
	}
}
