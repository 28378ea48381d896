package org.clusterwright.apply.guard;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.status.readers.DrbdState;

/** Every DRBD copy is current, and the others have each write that a node has confirmed, and go on without it. */
public record DrbdOutlivesCrash(Draft draft, String name) implements Precondition {
	private static final String HEADING = "drbd-settings";
	/** For the survey. */
	public static final String QUESTION = DataLines.text(DrbdOutlivesCrash.class, "drbd-settings.sh") + "ask "
			+ HEADING + " show_drbd_settings\n";
	private static final Pattern ASYNCHRONOUS_8 = Pattern.compile("(\\d+): cs:\\S+ ro:Primary/\\S+ ds:\\S+ [AB] ");
	private static final Pattern ASYNCHRONOUS_9 = Pattern.compile("\\sprotocol\\s+[AB];");
	private static final Pattern QUORUM = Pattern.compile("\\squorum\\s+(majority|all|\\d{1,2});");

	@Override
	public RefusalCode code() {
		return RefusalCode.LAST_COPY;
	}

	@Override
	public String text() {
		return "every DRBD copy is current, and DRBD loses neither a write nor its quorum with " + name;
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		DrbdCopies copies = new DrbdCopies(draft, state);
		Optional<String> needed = copies.whyNeeded(name);
		if (needed.isPresent()) {
			return needed;
		}
		if (!copies.faults().isEmpty()) {
			return Optional.of(copies.faults().getFirst() + " Wait until it is in sync." + NodesAreOnline.SEE_STATUS);
		}
		return state.node(name).flatMap(this::settingAtFault);
	}
	private Optional<String> settingAtFault(SurveyedNode victim) {
		String settings = victim.answer(HEADING).ifKnown().orElse("");
		if (settings.startsWith("version: 8.")) {
			return ASYNCHRONOUS_8.matcher(settings).results().findFirst()
					.map(minor -> asynchronous("on minor " + minor.group(1)));
		}
		for (DrbdState.Resource copy : DrbdCopies.on(victim)) {
			String resource = DrbdCopies.name(copy);
			Optional<String> own = List.of(settings.split("(?m)^resource ")).stream()
					.filter(block -> block.replace("\"", "").startsWith(resource + " {")).findFirst();
			if (own.isEmpty()) {
				return Optional.of("The settings of the DRBD resource " + resource + " are not known. See \"drbdsetup "
						+ "show\" on " + name + ".");
			} else if (copy.isPrimary() && ASYNCHRONOUS_9.matcher(own.get()).find()) {
				return Optional.of(asynchronous(resource));
			} else if (losesQuorum(own.get(), copy.connections().size())) {
				return Optional.of("The DRBD resource " + resource + " would lose its own quorum without " + name
						+ ". Give it a tiebreaker, or change its quorum setting.");
			}
		}
		return Optional.empty();
	}

	private static boolean losesQuorum(String settings, int survivors) {
		return QUORUM.matcher(settings).results().anyMatch(quorum -> switch (quorum.group(1)) {
			case "majority" -> survivors < 2;
			case "all" -> true;
			default -> survivors < Integer.parseInt(quorum.group(1));
		});
	}

	private String asynchronous(String resource) {
		return name + " is the primary of the DRBD resource " + resource + ", which does not use protocol C, so a "
				+ "crash could lose confirmed writes. Move its service to another node first.";
	}
}
