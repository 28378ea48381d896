package org.clusterwright.formats.cib;

import java.util.List;
import java.util.Optional;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.pacemaker.CibTree;

/** The configuration to load into Pacemaker, and the step that loads it. Pacemaker does not read the file, so it never holds the value of a secret. */
public final class Cib implements NativeFormat {
	public static final NativePath PATH = new NativePath("/etc/pacemaker/cib.xml");

	@Override
	public String id() {
		return "cib.xml";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		return List.of(new NativeFile.Whole(PATH, 0600, NativeSyntax.XML, CibPrinter.print(CibTree.of(cluster)), Optional.empty(), true), LoadStep.of(cluster));
	}
}
