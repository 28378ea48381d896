package org.clusterwright.core.incidents;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Supplier;

import org.clusterwright.core.logs.LogEvent;
import org.clusterwright.core.logs.LogFiles;
import org.clusterwright.core.logs.LogLine;
import org.clusterwright.core.logs.MergedLogs;
import org.clusterwright.core.status.ClusterStatus;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Finding;

/** Gathers all that is known of a cluster, and only then judges. For one thread, and one answer. */
public interface Inquiry {
	static Inquiry open() {
		return ServiceLoader.load(Inquiry.class, Inquiry.class.getClassLoader()).findFirst().orElseThrow();
	}

	/** For {@link LogFiles#keepTexts}: whether a file is saved status or configuration. */
	boolean wants(String name, String head);

	/**
	 * Takes the texts that it has wanted, and the CIB.
	 *
	 * @return warnings
	 */
	List<String> addFiles(LogFiles sources, Supplier<ClusterLanguage> language);

	/** Only the first one counts. Its problems are asked for only if a resource is in trouble. */
	void addDesign(String name, String text, EffectiveCluster cluster, Supplier<List<Finding>> problems);

	/** How the cluster is now. */
	void addStatus(ClusterStatus status);

	/** Only the incidents that reach into this time are told. To be called before the first line. */
	void limitTo(long since, long until);

	/** In the order of time. Returns the event that the line tells of, unless that is a repeat. */
	Optional<LogEvent> add(LogLine line);

	/** @param unread see {@link MergedLogs#unread} */
	Diagnosis judge(Map<String, Long> unread);
}
