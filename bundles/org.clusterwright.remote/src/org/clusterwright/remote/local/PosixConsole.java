package org.clusterwright.remote.local;

import java.io.BufferedReader;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The controlling terminal, set with stty. */
final class PosixConsole implements LocalConsole {
	private static final File DEVICE = new File("/dev/tty");

	@Override
	public InputStream input() {
		return System.in;
	}

	@Override
	public OutputStream output(FileDescriptor descriptor) {
		return new FileOutputStream(descriptor);
	}

	/** The launcher script knows, and asking would take another process. */
	@Override
	public boolean showsErrors() {
		return Boolean.getBoolean("clusterwright.progress");
	}

	@Override
	public boolean exists() {
		return stty("-g").isPresent();
	}

	@Override
	public boolean isInteractive() {
		try {
			return new ProcessBuilder("sh", "-c", "[ -t 0 ] && [ -t 1 ]").inheritIO().start().waitFor() == 0;
		} catch (IOException e) {
			return false;
		} catch (InterruptedException e) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	@Override
	public Optional<Size> size() {
		return stty("size").map(text -> text.split(" ")).filter(size -> size.length == 2 && !size[0].equals("0"))
				.map(size -> new Size(Integer.parseInt(size[1]), Integer.parseInt(size[0])));
	}

	/** The JDK's own signals are no official part of it: without them a new size is not noticed. */
	@Override
	public void onResize(Runnable changed) {
		try {
			Class<?> signal = Class.forName("sun.misc.Signal");
			Class<?> handler = Class.forName("sun.misc.SignalHandler");
			Object handling = Proxy.newProxyInstance(handler.getClassLoader(), new Class<?>[] {handler},
					(_, _, _) -> {
						changed.run();
						return null;
					});
			signal.getMethod("handle", signal, handler).invoke(null,
					signal.getConstructor(String.class).newInstance("WINCH"), handling);
		} catch (ReflectiveOperationException | IllegalArgumentException e) {
			// The size stays what it was.
		}
	}

	@Override
	public Runnable makeRaw() {
		Optional<String> before = stty("-g");
		stty("raw", "-echo");
		return () -> before.ifPresent(PosixConsole::stty);
	}

	@Override
	public Optional<String> ask(String question, boolean hidden) {
		if (hidden) {
			stty("-echo");
		}
		try (BufferedReader keys = new BufferedReader(new InputStreamReader(Files.newInputStream(DEVICE.toPath())))) {
			Files.writeString(DEVICE.toPath(), question);
			return Optional.ofNullable(keys.readLine());
		} catch (IOException e) {
			return Optional.empty();
		} finally {
			if (hidden) {
				stty("echo");
			}
		}
	}

	private static Optional<String> stty(String... words) {
		List<String> command = new ArrayList<>(List.of("stty"));
		command.addAll(List.of(words));
		try {
			Process process = new ProcessBuilder(command).redirectInput(DEVICE)
					.redirectError(ProcessBuilder.Redirect.DISCARD).start();
			String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
			return process.waitFor() == 0 ? Optional.of(said) : Optional.empty();
		} catch (IOException e) {
			return Optional.empty();
		} catch (InterruptedException e) {
			Thread.currentThread().interrupt();
			return Optional.empty();
		}
	}
}
