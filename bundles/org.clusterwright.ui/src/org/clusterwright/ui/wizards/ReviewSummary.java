package org.clusterwright.ui.wizards;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.core.diagram.ServiceSummary;
import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReplicatedResource;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyleRange;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;

/** A new design in a few lines: its services, nodes, networks, fencing and disks. */
final class ReviewSummary {
	private static final int INDENT = 14;
	private static final double GIB = 1 << 30;

	record Topic(String title, List<String> lines) {
	}

	private final StyledText text;

	ReviewSummary(Composite parent) {
		text = new StyledText(parent, SWT.V_SCROLL | SWT.WRAP);
		text.setEditable(false);
		text.setCaret(null);
		text.setAlwaysShowScrollBars(false);
		text.setMargins(8, 6, 8, 6);
		text.setWrapIndent(2 * INDENT);
		text.setData(AnswerField.ID, "newDesign.summary");
		text.addListener(SWT.Traverse,
				e -> e.doit |= e.detail == SWT.TRAVERSE_TAB_NEXT || e.detail == SWT.TRAVERSE_TAB_PREVIOUS);
	}

	Control control() {
		return text;
	}

	void show(List<Topic> topics) {
		text.setText("");
		for (Topic topic : topics) {
			text.append(text.getCharCount() == 0 ? "" : "\n");
			int start = text.getCharCount();
			int line = text.getLineCount();
			text.append(topic.title() + "\n" + String.join("\n", topic.lines()));
			text.setStyleRange(new StyleRange(start, topic.title().length(), null, null, SWT.BOLD));
			text.setLineIndent(line, text.getLineCount() - line, INDENT);
		}
	}

	/** Not for the UI thread. A topic without lines is left out. */
	static List<Topic> of(EffectiveCluster cluster) {
		String nodes = NLS.bind(Messages.review_nodes, cluster.stack().programs().system());
		return Stream.of(topic(Messages.review_services, ServiceSummary.all(cluster), ReviewSummary::service),
				topic(nodes, cluster.nodes(), node -> node(cluster, node)),
				topic(Messages.review_networks, cluster.networks().all(), ReviewSummary::network),
				topic(Messages.review_fencing, cluster.nodes(), node -> fencing(cluster, node)),
				topic(Messages.review_disks, cluster.replication().resources(), ReviewSummary::replica))
				.filter(topic -> !topic.lines().isEmpty()).toList();
	}

	private static <T> Topic topic(String title, List<T> things, Function<T, String> line) {
		return new Topic(title, things.stream().map(line).toList());
	}

	private static String service(ServiceSummary service) {
		return line(service.name(),
				Stream.of(service.programs(), service.addresses(), service.nodes(), service.volumes()));
	}

	private static String node(EffectiveCluster cluster, EffectiveNode node) {
		Stream<String> addresses = cluster.networks().all().stream()
				.flatMap(network -> cluster.networks().addresses(node, network).stream())
				.map(address -> address.value().toString());
		Stream<String> bmc = cluster.hardware().bmc(node).map(Bmc::getAddress).map(one -> "BMC " + one).stream();
		return line(node.name().value(), Stream.concat(addresses, bmc));
	}

	private static String network(EffectiveNetwork network) {
		return line(network.name().value(), Stream.concat(
				network.subnets().stream().map(subnet -> subnet.value().toString()), Stream.of(network.linkTitle())));
	}

	private static String fencing(EffectiveCluster cluster, EffectiveNode node) {
		String agents = cluster.fencing().allMethods(node).stream().flatMap(method -> method.calls().stream())
				.flatMap(call -> call.device().stream()).map(device -> device.agent().value()).distinct()
				.collect(Collectors.joining(" \u2192 "));
		return line(node.name().value(), Stream.of(agents.isEmpty() ? Messages.review_noMethod : agents));
	}

	private static String replica(ReplicatedResource resource) {
		return line(resource.name().value(), resource.volumes().stream().flatMap(volume -> Stream.concat(
				volume.disk().map(Effective::value).stream(),
				volume.usableBytes().map(bytes -> String.format(Locale.ROOT, "%.1f GiB", bytes / GIB)).stream())));
	}

	private static String line(String name, Stream<String> facts) {
		return name + ": " + facts.filter(fact -> !fact.isEmpty()).collect(Collectors.joining(", "));
	}
}
