package org.clusterwright.formats.netboot;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Settings;

/** /etc/redhat-release. It is never written; the release only decides what the rules accept. */
public final class SystemRelease implements ImportableFormat {
	private static final String PATH = "/etc/redhat-release";
	private static final Pattern RELEASE = Pattern.compile("\\A[A-Za-z ]{1,60} release (6\\.(?:10|[0-9]))\\b");

	@Override
	public String id() {
		return "release";
	}

	@Override
	public List<NativeFile> compared(EffectiveCluster cluster) {
		return Settings.text(cluster.design(), "release").stream().<NativeFile>map(r -> new NativeFile.Whole(new NativePath("/.clusterwright/release"), 0644, NativeSyntax.PLAIN,
				new TracedWriter().line(r.origin(), "Enterprise Linux release " + r.value()).finish(), Optional.empty())).toList();
	}

	/** On CentOS the file is a link to centos-release. */
	@Override
	public boolean wants(String path) {
		return path.equals(PATH) || path.equals("/etc/centos-release");
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files(PATH));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return RELEASE.matcher(file.text()).lookingAt();
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		files.stream().flatMap(f -> facts(f.path(), f.text()).stream()).map(NativeFact::value).min(Comparator.comparingInt(r -> Integer.parseInt(r.substring(2))))
				.ifPresent(oldest -> Parameters.set(draft.design(), "release", oldest));
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return RELEASE.matcher(text).results().map(m -> new NativeFact("release", m.group(1), m.start(1), m.group(1).length())).toList();
	}

	@Override
	public String precedence(FoundFile used, FoundFile other) {
		return "it is the oldest";
	}
}
