package org.clusterwright.formats.san;

import java.util.Optional;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.text.DataLines;

/** The kinds of file that this package's formats have in common. */
final class SanFile {
	static final String UNITS = "/etc/systemd/system/";

	private SanFile() {
	}

	static NativeFile whole(String path, TracedWriter text, Optional<EffectiveNode> node) {
		return new NativeFile.Whole(new NativePath(path), 0644, NativeSyntax.PLAIN, text.finish(), node);
	}

	static NativeFile fixed(String path, Origin origin, String text) {
		return whole(path, new TracedWriter().put(origin, text), Optional.empty());
	}

	static NativeFile program(String path, Origin origin, String source) {
		return new NativeFile.Whole(new NativePath(path), 0755, NativeSyntax.PLAIN,
				new TracedWriter().put(origin, DataLines.text(SanFile.class, source)).finish(), Optional.empty());
	}
}
