package org.clusterwright.status.readers;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;

/** The version of the protocol between Pacemaker's nodes, which decides whether a node may join. */
public record FeatureSet(int major, int minor) {
	/** Tells of the installed program, whether or not it runs. */
	public static final String COMMAND = "pacemakerd --features";
	private static final Pattern VERSION = Pattern.compile("(?:^|Supporting v)(\\d{1,4})\\.(\\d{1,4})");

	/** @param text the output of {@link #COMMAND}, or the {@code feature_set} that crm_mon gives a node */
	public static Optional<FeatureSet> read(String text) {
		return VERSION.matcher(text).results().findFirst()
				.map(match -> new FeatureSet(Integer.parseInt(match.group(1)), Integer.parseInt(match.group(2))));
	}

	/**
	 * The controller's set, if it would turn this one away. The oldest member wins the election, and decides by
	 * feature_set_compatible in controld_utils.c.
	 */
	public Optional<FeatureSet> refusedBy(Collection<FeatureSet> members) {
		return members.stream().min(Comparator.comparing(FeatureSet::major).thenComparing(FeatureSet::minor))
				.filter(controller -> controller.major != major || controller.minor > minor);
	}

	@Override
	public String toString() {
		return major + "." + minor;
	}
}
