package org.clusterwright.formats.setup;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.repository.VendorRepository;
import org.clusterwright.model.stack.pacemaker.Distribution;

/** For each repository of the design, its key and the file that tells apt or dnf about it. */
public final class RepositoryFiles implements NativeFormat {
	private static final String PREFIX = "clusterwright-";
	private static final Pattern PATHS = Pattern.compile(
			"/etc/(apt/sources\\.list\\.d|apt/keyrings|yum\\.repos\\.d|pki/rpm-gpg)/" + PREFIX + "[^/]+");

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		return List.copyOf(of(cluster));
	}

	/** Whether a path on a node is that of such a file, from any design. */
	public static boolean isRepositoryFile(String path) {
		return PATHS.matcher(path).matches();
	}

	/** The files of all repositories. They are the same on every node. */
	public static List<NativeFile.Whole> of(EffectiveCluster cluster) {
		return VendorRepository.all(cluster).stream().flatMap(repository -> of(cluster, repository).stream()).toList();
	}

	/** Its key, and its file for the package manager. */
	public static List<NativeFile.Whole> of(EffectiveCluster cluster, VendorRepository repository) {
		String id = PREFIX + repository.name();
		Distribution distribution = Distribution.of(cluster.stack().name());
		NativePath key = switch (distribution.family()) {
			case EL -> NativePath.of("/etc/pki/rpm-gpg", id + ".asc");
			case DEBIAN -> NativePath.of("/etc/apt/keyrings", id + ".asc");
		};
		NativeFile.Whole source = switch (distribution.family()) {
			case EL -> file(NativePath.of("/etc/yum.repos.d", id + ".repo"), forDnf(repository, key));
			case DEBIAN -> file(NativePath.of("/etc/apt/sources.list.d", id + ".sources"), forApt(repository, key));
		};
		return List.of(file(key, new TracedWriter().put(repository.key())), source);
	}

	private static TracedWriter forApt(VendorRepository repository, NativePath key) {
		Origin fixed = new Origin.Default(repository.design(), "sources.list(5)");
		TracedWriter out = new TracedWriter().line(fixed, "Types: deb");
		out.put(fixed, "URIs: ").put(repository.url()).put(fixed, "\n");
		out.put(fixed, "Suites: ").put(repository.suite()).put(fixed, "\n");
		if (!repository.components().isEmpty()) {
			out.put(fixed, "Components:");
			repository.components().forEach(component -> out.put(fixed, " ").put(component));
			out.put(fixed, "\n");
		}
		return out.line(fixed, "Signed-By: " + key);
	}

	private static TracedWriter forDnf(VendorRepository repository, NativePath key) {
		Origin fixed = new Origin.Default(repository.design(), "dnf.conf(5)");
		TracedWriter out = new TracedWriter().line(fixed, "[" + PREFIX + repository.name() + "]");
		out.line(fixed, "name=" + repository.name());
		out.put(fixed, "baseurl=").put(repository.url()).put(fixed, "\n");
		return out.line(fixed, "enabled=1").line(fixed, "gpgcheck=1").line(fixed, "gpgkey=file://" + key);
	}

	private static NativeFile.Whole file(NativePath path, TracedWriter text) {
		return new NativeFile.Whole(path, 0644, NativeSyntax.PLAIN, text.finish(), Optional.empty());
	}
}
