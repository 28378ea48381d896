package org.clusterwright.core.output.write;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.clusterwright.core.files.OpenDirectory;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.remote.local.LocalFiles;
import org.clusterwright.remote.local.LocalMachine;

/** Applies the patches of a plan to the files of a base tree with the system's awk, as the node would, and gives the files whole. */
public final class BasePatcher {
	private static final int OWNER_ONLY = 0700;
	private static final long SECONDS = 30;

	private final Path base;

	private BasePatcher(Path base) {
		this.base = base;
	}

	/**
	 * The patched files of all trees.
	 *
	 * @param written the plan's files as they are written, with the values of secrets
	 * @throws IOException with a message for the user when a base file is missing or its patch fails
	 */
	public static List<TreeFile> apply(Path base, Plan plan, List<TreeFile> written) throws IOException {
		if (!Files.isDirectory(base)) {
			throw new IOException("the base tree " + base + " is not a directory");
		}
		BasePatcher patcher = new BasePatcher(base.toRealPath());
		Map<String, TreeFile> programs = written.stream().collect(Collectors.toMap(TreeFile::relative, Function.identity()));
		List<TreeFile> patched = new ArrayList<>();
		for (NodeTree tree : plan.trees()) {
			for (NativeFile file : tree.files()) {
				if (file instanceof NativeFile.Patch patch) {
					patched.add(patcher.patch(tree, patch, programs.get(tree.name() + patch.path().text())));
				}
			}
		}
		return patched;
	}

	private TreeFile patch(NodeTree tree, NativeFile.Patch patch, TreeFile program) throws IOException {
		Path source = base.resolve(patch.target().text().substring(1));
		boolean there = Files.exists(source, LinkOption.NOFOLLOW_LINKS);
		if (there && (!Files.isRegularFile(source) || !source.toRealPath().startsWith(base))) {
			throw new IOException(source + " is not a regular file in the base tree");
		}
		int mode = there ? LocalFiles.of(source).facts(source).mode() : patch.modeOfNewTarget()
				.orElseThrow(() -> new IOException("the base tree has no " + patch.target() + ", which the patch for " + tree.name() + " changes; copy it from the node to " + source));
		boolean secret = (program.mode() & ~OWNER_ONLY) == 0;
		return new TreeFile(tree.name(), patch.target(), secret ? mode & OWNER_ONLY : mode, run(program, source, there));
	}

	private static byte[] run(TreeFile program, Path source, boolean there) throws IOException {
		Path work = Path.of(System.getProperty("java.io.tmpdir"), "clusterwright-patch" + UUID.randomUUID());
		LocalFiles.of(work).createPrivateDirectory(work);
		try {
			Path script = Files.write(work.resolve("patch.awk"), program.content());
			Path out = work.resolve("out");
			Path err = work.resolve("err");
			Path in = there ? source : Files.createFile(work.resolve("empty"));
			// Without BINMODE, gawk and mawk on Windows change the line ends.
			ProcessBuilder awk = new ProcessBuilder("awk", "-v", "BINMODE=3", "-f", script.toString())
					.redirectInput(in.toFile()).redirectOutput(out.toFile()).redirectError(err.toFile());
			awk.environment().put("LC_ALL", "C");
			int exit = await(start(awk), program);
			if (exit != 0) {
				String complaint = Files.readString(err, StandardCharsets.ISO_8859_1).lines().findFirst().orElse("exit " + exit);
				throw new IOException("awk cannot apply " + program.relative() + " to " + source + ": " + complaint);
			}
			return Files.readAllBytes(out);
		} finally {
			OpenDirectory.delete(work);
		}
	}

	private static Process start(ProcessBuilder awk) throws IOException {
		try {
			return awk.start();
		} catch (IOException e) {
			throw LocalMachine.current().program("awk", System.getenv()).isPresent() ? e
					: new IOException("patching a base tree needs awk on the PATH; install it, or leave out --base", e);
		}
	}

	private static int await(Process process, TreeFile program) throws IOException {
		try {
			if (process.waitFor(SECONDS, TimeUnit.SECONDS)) {
				return process.exitValue();
			}
			throw new IOException("awk timed out running " + program.relative());
		} catch (InterruptedException e) {
			Thread.currentThread().interrupt();
			throw new IOException("interrupted", e);
		} finally {
			process.destroyForcibly();
		}
	}
}
