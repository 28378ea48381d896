package org.clusterwright.status;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.DrbdState;

/**
 * What a node has said last, read. What is absent was not said yet, or its program did not know; then {@code problems} says why.
 *
 * @param carriers network interfaces, and whether each has a link
 * @param guests virtual machines that run there, whoever started them; absent where there is no libvirt
 * @param victim id of a node that is being fenced
 */
public record Facts(Optional<Membership> membership, Optional<List<ServiceState>> services, List<ReplicaState> replicas, List<BondState> bonds, Map<String, Boolean> carriers, Optional<Set<String>> guests, OptionalLong victim,
		Optional<SystemState> system, Optional<PacemakerState> pacemaker, Map<Probe, Answer> problems, Set<Probe> answered, FailoverFacts failover) {
	private static final String DRBD = "/proc/drbd:";
	/** One that is switched off has a state, and no readable carrier. */
	private static final Pattern INTERFACE = Pattern.compile("/sys/class/net/([^/]+)/(carrier:.*|operstate:.*)");
	private static final Set<String> DOWN = Set.of("carrier:0", "operstate:down", "operstate:lowerlayerdown", "operstate:notpresent");
	private static final String BOND = "/proc/net/bonding/";

	static final Facts NONE = of(Map.of());

	public Facts {
		replicas = List.copyOf(replicas);
		bonds = List.copyOf(bonds);
		carriers = Map.copyOf(carriers);
		problems = Map.copyOf(problems);
		answered = Set.copyOf(answered);
	}

	/** From the last answer of each probe. */
	public static Facts of(Map<Probe, Answer> answers) {
		Optional<CrmMon> report = text(answers, Probe.SERVICES).flatMap(CrmMon::read);
		Optional<Membership> membership = text(answers, Probe.MEMBERS).flatMap(Membership::of).map(seen -> report.map(seen::namedBy).orElse(seen));
		Optional<List<ServiceState>> services = report.map(ServiceState::of)
				.or(() -> text(answers, Probe.SERVICES).flatMap(ServiceState::ofClustat));
		Map<Probe, Answer> problems = new EnumMap<>(Probe.class);
		if (membership.isEmpty() && answers.containsKey(Probe.MEMBERS)) {
			problems.put(Probe.MEMBERS, answers.get(Probe.MEMBERS));
		}
		if (services.isEmpty() && answers.containsKey(Probe.SERVICES)) {
			problems.put(Probe.SERVICES, answers.get(Probe.SERVICES));
		}
		Map<String, List<String>> files = files(text(answers, Probe.KERNEL).orElse(""));
		Stream.of(Probe.KERNEL, Probe.DRBD, Probe.GUESTS, Probe.SYSTEM, Probe.FENCING, Probe.ALERTS, Probe.APPLY)
				.filter(probe -> answers.containsKey(probe) && answers.get(probe).code() != 0)
				.forEach(probe -> problems.put(probe, answers.get(probe)));
		String proc = String.join("\n", files.getOrDefault(DRBD, List.of()));
		String drbd = text(answers, Probe.DRBD).filter(t -> !t.isEmpty()).orElse(proc);
		Optional<DrbdState> state = drbd.isEmpty() ? Optional.of(DrbdState.NONE) : DrbdState.read(drbd);
		if (state.isEmpty() && answers.containsKey(Probe.DRBD)) {
			problems.putIfAbsent(Probe.DRBD, new Answer(0, drbd));
		}
		List<ReplicaState> replicas = state.map(ReplicaState::of).orElse(List.of());
		Map<String, Boolean> carriers = carriers(text(answers, Probe.KERNEL).orElse(""));
		List<BondState> bonds = files.entrySet().stream().filter(f -> !f.getKey().equals(DRBD)).map(f -> BondState.of(f.getKey(), f.getValue(), carriers)).toList();
		return new Facts(membership, services, replicas, bonds, carriers, text(answers, Probe.GUESTS).filter(t -> !problems.containsKey(Probe.GUESTS)).map(Facts::guests), victim(text(answers, Probe.FENCING).orElse(""), report),
				text(answers, Probe.SYSTEM).filter(t -> !problems.containsKey(Probe.SYSTEM)).map(SystemState::of), report.map(PacemakerState::of), problems, answers.keySet(), new FailoverFacts(answers, report));
	}

	/** Whether the probe has told how things are, even if only that its daemon does not run. */
	public boolean knows(Probe probe) {
		Answer problem = problems.get(probe);
		if (problem == null) {
			return answered.contains(probe);
		}
		return !problem.isBrokenOff() && switch (probe) {
			// cman_tool also succeeds on a node that is joining or leaving.
			case MEMBERS -> problem.code() != 0 || problem.text().matches("(?s).*Membership state: [^C].*");
			case SERVICES -> !problem.text().contains("<summary")
					&& problem.text().contains("<clustat") == problem.text().contains("</clustat>");
			case FENCING -> true;
			default -> false;
		};
	}

	/** The probes that have answered, but were refused, failed or were cut off. */
	List<Probe> unreadable() {
		return problems.keySet().stream().filter(probe -> !knows(probe)).sorted().toList();
	}

	private static Optional<String> text(Map<Probe, Answer> answers, Probe probe) {
		return Optional.ofNullable(answers.get(probe)).filter(Answer::isInstalled).map(Answer::text);
	}

	/** The lines of files by what they are about: each line begins with the file's path. */
	private static Map<String, List<String>> files(String text) {
		Map<String, List<String>> files = new LinkedHashMap<>();
		for (String line : text.split("\n")) {
			int colon = line.indexOf(':', BOND.length());
			if (line.startsWith(DRBD)) {
				files.computeIfAbsent(DRBD, f -> new ArrayList<>()).add(line.substring(DRBD.length()));
			} else if (line.startsWith(BOND) && colon > 0) {
				files.computeIfAbsent(line.substring(BOND.length(), colon), f -> new ArrayList<>()).add(line.substring(colon + 1));
			}
		}
		return files;
	}

	private static Map<String, Boolean> carriers(String text) {
		Map<String, Boolean> carriers = new LinkedHashMap<>();
		text.lines().map(INTERFACE::matcher).filter(Matcher::matches).forEach(m -> carriers.merge(m.group(1), !DOWN.contains(m.group(2)), Boolean::logicalAnd));
		return carriers;
	}

	private static Set<String> guests(String text) {
		Set<String> guests = new HashSet<>();
		text.lines().filter(l -> l.endsWith(".pid")).forEach(l -> guests.add(l.substring(l.lastIndexOf('/') + 1, l.length() - ".pid".length())));
		return Set.copyOf(guests);
	}

	/** From {@code fence_tool ls} ("victim now 2"; 0 is nobody), or the node that Pacemaker calls unclean. */
	private static OptionalLong victim(String fenced, Optional<CrmMon> report) {
		OptionalLong now = fenced.lines().map(String::strip).filter(l -> l.matches("victim now\\s+[1-9][0-9]{0,8}")).mapToLong(l -> Long.parseLong(l.substring(l.lastIndexOf(' ') + 1))).findFirst();
		return now.isPresent() ? now
				: report.stream().flatMap(r -> r.nodes().stream()).filter(n -> n.isUnclean() && n.id().matches("[0-9]{1,9}"))
						.mapToLong(n -> Long.parseLong(n.id())).findFirst();
	}
}
