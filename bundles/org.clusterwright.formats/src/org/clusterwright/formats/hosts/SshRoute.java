package org.clusterwright.formats.hosts;

import java.util.List;
import java.util.Optional;

import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.model.catalog.SshHop;
import org.clusterwright.model.edit.Parameters;

/** The way by which an import has reached a node, so that the design's commands reach it too. No node has this file. */
public final class SshRoute implements ImportableFormat {
	private static final String PATH = "/.clusterwright/route";

	/** @param beside a file of the same machine */
	public static FoundFile file(FoundFile beside, List<SshHop> hops) {
		return new FoundFile(beside.root() + " (the way there)", PATH, beside.node(),
				String.join("\n", hops.stream().map(SshHop::toString).toList()), false, beside.root(),
				Optional.empty());
	}

	@Override
	public String id() {
		return "ssh-route";
	}

	@Override
	public boolean wants(String path) {
		return path.equals(PATH);
	}

	@Override
	public boolean recognises(FoundFile file) {
		return wants(file.path()) && file.text().lines().allMatch(line -> SshHop.parse(line).isPresent());
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return List.of();
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		for (FoundFile file : files) {
			file.node().flatMap(draft::node).ifPresent(node -> Parameters.set(node, SshHop.KEY,
					file.text().lines().map(Parameters::text).toList()));
		}
	}
}
