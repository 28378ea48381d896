package org.clusterwright.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.core.diagram.ConstraintScene;
import org.clusterwright.core.diagram.DiagramOptions;
import org.clusterwright.core.diagram.DiagramOptions.Layer;
import org.clusterwright.core.diagram.FigureComment;
import org.clusterwright.core.diagram.NetworkScene;
import org.clusterwright.core.diagram.Palette;
import org.clusterwright.core.diagram.PngPicture;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.StorageDiagram;
import org.clusterwright.core.diagram.StorageScene;
import org.clusterwright.core.diagram.SvgPicture;
import org.clusterwright.core.diagram.TextFigure;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.Stacks;

/** Draws a design. */
final class Diagram extends Verb {
	private static final SequencedMap<String, List<String>> FORMATS = new LinkedHashMap<>();

	static {
		FORMATS.put("txt", List.of("txt"));
		FORMATS.put("svg", List.of("svg"));
		FORMATS.put("png", List.of("png"));
	}

	Diagram() {
		super("diagram", "draw a storage, network or constraints diagram");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE [--kind storage|network|constraints] [--format svg|png|txt] [--sizes] [--dark] "
				+ "[--comment] [-o FILE]")
				.operand(Choices.DESIGN)
				.text("Prints the diagram, or writes it to a file.")
				.option("-o", "FILE", "the file to write")
				.option("--kind", "storage|network|constraints", "what to draw. storage (default): disks, partitions, "
						+ "DRBD, LVM, file systems and guests of all nodes. network: guests, bridges, bonds, NICs, "
						+ "switches, BMCs and power. constraints: order, colocation and location constraints")
				.option("--format", "svg|png|txt", "the file format (default: from the extension of the -o file, "
						+ "otherwise txt)")
				.flag("--sizes", "show sizes (storage)")
				.option("--nodes", "A,B", "show only these nodes")
				.option("--hide", "PARTS", "hide any of guests,system,power,notes; system is the operating system's "
						+ "partitions")
				.flag("--dark", "use a dark background (svg, png)")
				.flag("--comment", "start each line with #, for use as a file header (txt)")
				.option("--scale", "N", "scale factor, 0.5 to 8 (png; default: 2)")
				.text("A design with errors is drawn as far as possible; the errors are printed and the exit code is "
						+ "1.")
				.text(NodeLogin.ADDRESS_HELP)
				.with(NodeLogin::addHostOptions);
	}

	@Override
	int run(Invocation call) throws UsageException, IOException {
		Streams streams = call.streams();
		Arguments arguments = call.arguments();
		if (arguments.operands().size() != 1) {
			throw new UsageException("specify one file");
		}
		String kind = oneOf(arguments, "--kind", List.of("storage", "network", "constraints")).orElse("storage");
		Optional<Path> file = arguments.file();
		String format = arguments.format(FORMATS);
		if (arguments.has("--comment") && !format.equals("txt")) {
			throw new UsageException("--comment requires --format txt");
		}
		double scale = scale(arguments);
		DesignInput source = RunningNodes.input(arguments.operands().get(0), arguments, call::language, streams);
		ParsedDesign design = source.validate(call.language());
		List<Finding> errors = design.findings().stream().filter(Finding::isError).toList();
		FindingReport report = new FindingReport();
		report.add(source.name(), errors);
		report.print(streams.err());
		if (design.root().isEmpty() || design.hasSyntaxErrors()) {
			return FINDINGS;
		}
		EffectiveCluster cluster = Stacks.effective(design.root().get());
		DiagramOptions options = options(arguments, cluster);
		if (kind.equals("constraints") && ConstraintScene.obstacle(cluster).isPresent()) {
			throw new IOException(ConstraintScene.obstacle(cluster).get());
		}
		Scene scene = switch (kind) {
			case "network" -> NetworkScene.of(cluster, options);
			case "constraints" -> ConstraintScene.of(cluster, options);
			default -> format.equals("txt") ? StorageScene.of(cluster, options)
					: StorageDiagram.of(cluster, options).scene();
		};
		Palette palette = arguments.has("--dark") ? Palette.DARK : Palette.LIGHT;
		byte[] picture = switch (format) {
			case "svg" -> SvgPicture.of(scene, palette).getBytes(StandardCharsets.UTF_8);
			case "png" -> PngPicture.of(scene, palette, scale);
			default -> (arguments.has("--comment") ? FigureComment.of(scene, "#") : TextFigure.of(scene)).getBytes(StandardCharsets.UTF_8);
		};
		source.deliver(picture, file, streams);
		return errors.isEmpty() ? OK : FINDINGS;
	}

	private static Optional<String> oneOf(Arguments arguments, String option, List<String> allowed) throws UsageException {
		Optional<String> value = arguments.value(option);
		if (value.isPresent() && !allowed.contains(value.get())) {
			throw new UsageException(option + " must be one of " + String.join(", ", allowed));
		}
		return value;
	}

	private static double scale(Arguments arguments) throws UsageException {
		String text = arguments.value("--scale").orElse("2");
		double scale = text.matches("[0-9]{1,2}(\\.[0-9]{1,3})?") ? Double.parseDouble(text) : 0;
		if (scale < 0.5 || scale > 8) {
			throw new UsageException("--scale must be a number from 0.5 to 8");
		}
		return scale;
	}

	private static DiagramOptions options(Arguments arguments, EffectiveCluster cluster) throws UsageException {
		List<String> nodes = cluster.nodes().stream().map(n -> n.name().value()).toList();
		List<String> shown = someOf(arguments, "--nodes", nodes);
		List<String> hidden = someOf(arguments, "--hide", Stream.of(Layer.values()).map(Layer::word).toList());
		return new DiagramOptions(arguments.has("--sizes"), nodes.stream().filter(n -> !shown.isEmpty() && !shown.contains(n)).collect(Collectors.toSet()),
				Stream.of(Layer.values()).filter(l -> hidden.contains(l.word())).collect(Collectors.toSet()));
	}

	private static List<String> someOf(Arguments arguments, String option, List<String> allowed) throws UsageException {
		List<String> words = arguments.value(option).map(v -> List.of(v.split(",", -1))).orElse(List.of());
		if (!allowed.containsAll(words)) {
			throw new UsageException(option + " takes a comma-separated list of: " + String.join(", ", allowed));
		}
		return words;
	}
}
