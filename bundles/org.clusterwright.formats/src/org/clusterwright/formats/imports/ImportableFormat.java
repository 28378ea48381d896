package org.clusterwright.formats.imports;

import java.util.List;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.model.effective.EffectiveCluster;

/** A format whose files can become a design. No method throws on bad text. */
public interface ImportableFormat extends NativeFormat {
	/** A stable short name: {@code cluster.conf}, {@code ifcfg}. */
	String id();

	/** Nothing, for a format that only describes a node. */
	@Override
	default List<NativeFile> generate(EffectiveCluster cluster) {
		return List.of();
	}

	/** Whether a file in a folder or archive is worth reading, judging by its path on the node. */
	default boolean wants(String path) {
		return probes().stream().anyMatch(probe -> probe.path().equals(path));
	}

	/** What to fetch from a running node. */
	default List<Probe> probes() {
		return List.of();
	}

	/** Whether a file is in this format, judging by its content. */
	boolean recognises(FoundFile file);

	/** Whether the files describe the whole cluster and name its nodes. They are read before it is known which node any file belongs to. */
	default boolean listsNodes() {
		return false;
	}

	/** The network interfaces that a file configures, without the loopback interface. */
	default List<ConfiguredInterface> interfaces(FoundFile file) {
		return List.of();
	}

	/** Adds what the files say to the draft. */
	default void read(List<FoundFile> files, DesignDraft draft) {
	}

	/** Does what has to wait until all formats have read their files. Called in reverse order. */
	default void finish(List<FoundFile> files, DesignDraft draft) {
	}

	/** Does what depends on the finished design, such as its services. Called after all formats have finished. */
	default void complete(List<FoundFile> files, DesignDraft draft) {
	}

	/** Called instead of {@link #finish} if the sources have no file of this format. */
	default void missing(DesignDraft draft) {
	}

	/** The files to compare with existing ones. They are whole files, even if the format normally patches what a node has. */
	default List<NativeFile> compared(EffectiveCluster cluster) {
		return generate(cluster);
	}

	/** Everything that a file says. The import report compares the facts of the sources with those of {@link #compared}. */
	List<NativeFact> facts(String path, String text);

	/** Whether a fact needs no place in the design, because installing the design leaves it as it is. */
	default boolean leftAlone(NativeFact fact) {
		return false;
	}

	/** Whether a fact describes the running cluster at one moment. A design need not agree with it. */
	default boolean isState(NativeFact fact) {
		return false;
	}

	/** Whether it would change a node if the design generates this fact and the node's files lack it. */
	default boolean isAddition(NativeFact fact) {
		return true;
	}

	/** Why one of two conflicting files was used; follows "because". */
	default String precedence(FoundFile used, FoundFile other) {
		return "it was read first";
	}
}
