package org.clusterwright.core.diagram.whatif;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Part.Kind;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.Verdict;
import org.clusterwright.model.failure.WhatIf;
import org.clusterwright.model.failure.Wiring;

/** Every failure of a design and what it comes to, worst first. Like parts with the same outcome share a row. {@code gaps} is what the design does not say. */
public record Matrix(List<Row> rows, List<String> gaps) {
	/**
	 * {@code cases} are the failures that it stands for, each of one part or of two. {@code label} has their names on
	 * the command line, {@code title} says them in plain words: "any node loses power".
	 */
	public record Row(String label, Cells cells, String summary, List<List<Part>> cases, String title) {
	}

	/** Is told after each pair how many there are, and how many have been predicted. */
	public interface Progress {
		Progress NONE = (done, total) -> {
		};

		void reached(long done, long total);
	}

	private record Key(List<Kind> kinds, boolean oneNode, Cells cells) {
	}

	/** Each part alone. */
	public static Matrix singles(EffectiveCluster cluster, BooleanSupplier cancelled) {
		Rows rows = new Rows(cluster);
		singleParts(cluster).stream().takeWhile(p -> !cancelled.getAsBoolean()).forEach(p -> rows.add(Predictions.of(cluster).failure(List.of(p))));
		return rows.matrix();
	}

	/** The parts of the design, and a stand-in for its switches or PDUs if it has none. */
	public static List<Part> singleParts(EffectiveCluster cluster) {
		return Stream.concat(Parts.of(cluster).all().stream(), Parts.of(cluster).undescribed().stream()).toList();
	}

	/** The same, with progress. */
	public static Matrix pairs(EffectiveCluster cluster, BooleanSupplier cancelled, Progress progress) {
		Rows rows = new Rows(cluster);
		forEachPair(cluster, cancelled, progress, rows::add);
		return rows.matrix();
	}

	/** The same, with progress. */
	public static void forEachPair(EffectiveCluster cluster, BooleanSupplier cancelled, Progress progress,
			Consumer<Prediction> consumer) {
		WhatIf whatIf = Predictions.of(cluster);
		List<Part> parts = Parts.of(cluster).all().stream().filter(Matrix::isWorthPairing).toList();
		long total = parts.size() * (parts.size() - 1L) / 2;
		long done = 0;
		for (int i = 0; i < parts.size(); i++) {
			for (int j = i + 1; j < parts.size() && !cancelled.getAsBoolean(); j++) {
				whatIf.worseTogether(parts.get(i), parts.get(j)).ifPresent(consumer);
				progress.reached(++done, total);
			}
		}
	}

	/** The cable of a NIC or BMC fails like the NIC or BMC, and any two drives of a volume like its first two. */
	private static boolean isWorthPairing(Part part) {
		return !(part.kind() == Kind.CABLE && part.node().isPresent()) && (part.kind() != Kind.RAID_MEMBER || part.name().matches("(?s).*/[12]"));
	}

	private static final class Rows {
		private final EffectiveCluster cluster;
		private final Map<Key, Row> rows = new LinkedHashMap<>();

		Rows(EffectiveCluster cluster) {
			this.cluster = cluster;
		}

		void add(Prediction prediction) {
			List<Part> parts = prediction.failed();
			Cells cells = Cells.of(prediction);
			boolean oneNode = parts.size() > 1 && parts.getFirst().node().isPresent() && parts.getFirst().node().equals(parts.getLast().node());
			Key key = new Key(parts.stream().map(Rows::family).toList(), oneNode, cells);
			rows.computeIfAbsent(key, k -> new Row("", cells, prediction.summary(), new ArrayList<>(), "")).cases().add(parts);
		}

		private static Kind family(Part part) {
			return part.kind() != Kind.CABLE || part.node().isEmpty() ? part.kind() : part.design() instanceof Bmc ? Kind.BMC : Kind.NIC;
		}

		Matrix matrix() {
			Comparator<Row> worstFirst = Comparator.<Row, Verdict>comparing(r -> r.cells().verdict()).thenComparing(r -> r.cells().fencing().equals("impossible")).reversed();
			return new Matrix(rows.values().stream().map(r -> new Row(label(r.cases()), r.cells(), r.summary(),
					List.copyOf(r.cases()), FailureTitles.ofRow(r.cases(), cluster.nodes().size())))
					.sorted(worstFirst).toList(),
					Wiring.of(cluster).gaps());
		}

		private String label(List<List<Part>> cases) {
			List<Part> first = cases.getFirst();
			if (first.size() > 1) {
				return first.getFirst() + " + " + first.getLast() + (cases.size() > 1 ? " (" + (cases.size() - 1) + " more)" : "");
			}
			List<Part> parts = cases.stream().map(List::getFirst).toList();
			List<Part> plain = parts.stream().filter(p -> family(p) == p.kind()).toList();
			boolean cables = 2 * plain.size() == parts.size();
			return names(cables ? plain : parts) + (cables ? ", or its cable" : "") + (first.getFirst().kind() == Kind.NETWORK ? " (whole network)" : "");
		}

		/** What several nodes have is named once: with a star for all nodes, else with the number of the others. */
		private String names(List<Part> parts) {
			Map<String, List<Part>> alike = new LinkedHashMap<>();
			parts.forEach(p -> alike.computeIfAbsent(p.node().map(n -> "*" + ownName(p, n)).orElse(p.name()), k -> new ArrayList<>()).add(p));
			return alike.entrySet().stream().map(e -> {
				Part first = e.getValue().getFirst();
				List<EffectiveNode> nodes = e.getValue().stream().flatMap(p -> p.node().stream()).distinct().toList();
				if (nodes.isEmpty() || nodes.size() > 1 && nodes.size() == cluster.nodes().size()) {
					return e.getKey().equals("*") ? "any node" : e.getKey();
				}
				return nodes.getFirst().name().value() + ownName(first, nodes.getFirst()) + (nodes.size() > 1 ? " (" + (nodes.size() - 1) + " more)" : "");
			}).collect(Collectors.joining(", "));
		}

		private static String ownName(Part part, EffectiveNode node) {
			String name = part.name().substring(node.name().value().length());
			return part.kind() == Kind.RAID_MEMBER ? name.replaceFirst("[0-9]+$", "*") : name;
		}
	}
}
