package org.clusterwright.tests.readiness;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;

import org.clusterwright.core.probes.ReadinessScript;
import org.clusterwright.model.text.XmlEscape;
import org.clusterwright.status.readers.NodeMask;
import org.clusterwright.status.readiness.ClusterReadiness;
import org.clusterwright.status.readiness.NodeReadiness;
import org.clusterwright.status.readiness.ReadinessCheck;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Tool;

/** An active node and a standby, each made of namespaces by testdata/readiness/node.sh for as long as a script runs. */
final class NamespaceNodes {
	/** In 2033, so that no file is newer. */
	private static final String STARTED = "<lrm_rsc_op operation='start' call-id='1' rc-code='0' "
			+ "last-rc-change='2000000000'/>";

	/** The answer and some of its words, by the resource's ID. */
	final Map<String, String> expected = new LinkedHashMap<>();
	private final Map<String, StringBuilder> setup = Map.of("active", new StringBuilder(), "standby",
			new StringBuilder());
	private final StringBuilder resources = new StringBuilder();
	private final StringBuilder history = new StringBuilder();
	private final Path work;

	/** @param cases in the form of testdata/readiness/cases.txt; a line that begins with a tag is a constraint */
	NamespaceNodes(Path work, String cases) throws IOException {
		this.work = work;
		Stream.of("apache2", "testparm", "virsh", "mariadbd", "redis-server", "pg_createcluster")
				.forEach(Tool::require);
		Tool.file(Designs.root().resolve(".build/oracles/usr/sbin/nginx"));
		assumeTrue(Tool.run(work, "unshare", "--mount", "--net", "true").exit() == 0, "needs root");
		StringBuilder constraints = new StringBuilder();
		String folder = "";
		for (String line : cases.lines().filter(one -> !one.startsWith("#")).toList()) {
			if (line.startsWith("<")) {
				constraints.append(line);
			} else if (line.startsWith(" ")) {
				String[] parts = line.strip().replace("@", folder).split(" ", 2);
				type(parts[0], parts[1]);
			} else {
				folder = "/srv/" + line.split(" ")[0];
				addResource(line.replace("@", folder).split(" => "), folder);
			}
		}
		Files.writeString(work.resolve("cib.xml"), """
				<cib><configuration><nodes><node uname="active"/><node uname="standby"/></nodes>
				<resources>%s</resources><constraints>%s</constraints></configuration>
				<status><node_state uname="active" join="member">%s</node_state></status></cib>
				""".formatted(resources, constraints, history));
	}

	private void type(String where, String commands) {
		setup.forEach((node, text) -> text.append(where.equals("both") || where.equals(node) ? commands + "\n" : ""));
	}

	private void addResource(String[] sides, String folder) {
		List<String> words = new ArrayList<>(List.of(sides[0].split(" ")));
		String id = words.removeFirst();
		expected.put(id, sides[1]);
		type("both", "mkdir " + folder + "; cd " + folder);
		resources.append("<group id='" + id + "-group'>");
		if (words.remove("shared")) {
			addPrimitive(id + "-fs", "Filesystem", List.of("device=/srv", "directory=" + folder + "/data"));
			type("active", "mkdir data; mount -t tmpfs -o mode=700 tmpfs data");
		}
		addPrimitive(id, words.removeFirst(), words);
		resources.append("</group>");
	}

	private void addPrimitive(String id, String agent, List<String> parameters) {
		String[] name = (agent.contains(":") ? agent : "ocf:heartbeat:" + agent).split(":");
		resources.append("<primitive id='%s' class='%s' provider='%s' type='%s'><instance_attributes>".formatted(id,
				name[0], name[1], name[name.length - 1]));
		for (String parameter : parameters) {
			String[] pair = parameter.split("=", 2);
			resources.append("<nvpair name='" + pair[0] + "' value=\"" + XmlEscape.ATTRIBUTE.escape(pair[1]) + "\"/>");
		}
		resources.append("</instance_attributes></primitive>");
		history.append("<lrm_resource id='" + id + "'>" + STARTED + "</lrm_resource>");
	}

	Tool.Result run(String node, String script) throws IOException {
		Path file = Files.writeString(work.resolve(node + ".sh"),
				Designs.read("testdata/readiness/node.sh") + setup.get(node) + script);
		return Tool.run(work, Map.of("node", node, "repository", Designs.root().toString(), "work", work.toString()),
				"", "unshare", "--mount", "--net", "--uts", "--pid", "--fork", "--mount-proc", "sh", file.toString());
	}

	/** With the reports of the first round, which the nodes send compressed. */
	private static String unpacked(String output) throws IOException {
		StringBuilder text = new StringBuilder(output);
		for (String line : output.lines().filter(one -> one.matches("readiness\t(own|shared)\t.*")).toList()) {
			byte[] packed = Base64.getDecoder().decode(line.split("\t")[2]);
			try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(packed))) {
				text.append(new String(in.readAllBytes(), StandardCharsets.UTF_8));
			}
		}
		return text.toString();
	}

	/** @param around gives the commands to run in place of the script's */
	NodeReadiness standby(ReadinessCheck check, UnaryOperator<String> around) throws IOException {
		return both(check, around).on("standby");
	}

	ClusterReadiness both(ReadinessCheck check, UnaryOperator<String> around) throws IOException {
		Map<String, ReadinessCheck.Exchange> nodes = new HashMap<>();
		for (String node : setup.keySet()) {
			nodes.put(node, request -> {
				String output = run(node, around.apply(ReadinessScript.answering(request))).assertOk().output();
				String plain = unpacked(output);
				assertFalse(plain.toLowerCase(Locale.ROOT).contains("swordfish"), plain);
				return output;
			});
		}
		try (check) {
			return check.finish(nodes, new NodeMask());
		}
	}
}
