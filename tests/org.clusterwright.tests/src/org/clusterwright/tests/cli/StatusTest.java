package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.Wait;
import org.clusterwright.tests.remote.ReplayedNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The verb through a node's failure, against the system's own sshd, behind which the cluster's programs say what they said on EL6. */
@StartsPrograms
class StatusTest {
	@TempDir
	Path directory;

	private CommandLine status(Map<String, ReplayedNode> nodes, String... more) throws Exception {
		String design = Files.writeString(directory.resolve("d.cluster"), Designs.tutorial()).toString();
		return CommandLine.with(Map.of(), "", Stream.concat(List.of("status", "-F", ReplayedNode.config(directory, nodes).toString(), design).stream(), List.of(more).stream()).toArray(String[]::new));
	}

	private static List<String> said(CommandLine run) {
		JsonObject answer = JsonParser.parseString(run.out()).getAsJsonObject();
		return StreamSupport.stream(answer.getAsJsonArray("judgements").spliterator(), false).map(j -> j.getAsJsonObject().get("says").getAsString()).toList();
	}

	private boolean isRunning(String session) {
		return Tool.run(directory, "pgrep", "-s", session).exit() == 0;
	}

	private void edit(ReplayedNode node, String name, String file, UnaryOperator<String> change) throws IOException {
		Path moment = directory.resolve("edited");
		Path folder = Files.createDirectories(moment.resolve(name));
		try (Stream<Path> usual = Files.list(Designs.root().resolve("testdata/status/1-usual/" + name))) {
			for (Path each : usual.toList()) {
				String text = Files.readString(each);
				Files.writeString(folder.resolve(each.getFileName()), each.endsWith(file) ? change.apply(text) : text);
			}
		}
		node.says(moment.toString());
	}

	@Test
	void noAndUnknownHaveTheirExitCodesWithoutAnyError() throws Exception {
		try (ReplayedNode one = ReplayedNode.start(directory, "an-node01");
				ReplayedNode two = ReplayedNode.start(directory, "an-node02")) {
			Map<String, ReplayedNode> both = Map.of("an-node01", one, "an-node02", two);
			for (int exit : List.of(1, 2)) {
				UnaryOperator<String> change = text -> exit == 1
						? text.replace("flags_str=\"\"", "flags_str=\"frozen\"")
						: text.replaceAll("(?m)^.*<group name=\"vm:.*$", "");
				edit(one, "an-node01", "clustat", change);
				edit(two, "an-node02", "clustat", change);
				CommandLine run = status(both);
				assertTrue(run.out().contains(exit == 1 ? "? No." : "? Unknown.") && !run.out().contains("ERROR"),
						run.out());
				assertEquals(exit, run.exit(), run.out());
				assertEquals(exit, status(both, directory + "/./d.cluster").exit());
			}
		}
	}

	@Test
	void aNodesFailureIsToldFromItsBeginningToItsEnd() throws Exception {
		try (ReplayedNode one = ReplayedNode.start(directory, "an-node01"); ReplayedNode two = ReplayedNode.start(directory, "an-node02")) {
			Map<String, ReplayedNode> both = Map.of("an-node01", one, "an-node02", two);
			CommandLine usual = status(both);
			assertEquals(0, usual.exit(), usual.out() + usual.err());
			assertTrue(usual.out().contains("2 of 2 nodes in the cluster, 4 of 4 guests running\nNo problem was found, but not everything was compared with the design.\nDrift: not checked"), usual.out());
			assertTrue(usual.out().startsWith("If a node died now, would its services come back? Yes.\n"), usual.out());
			CommandLine several = status(both, "missing.cluster");
			assertEquals(2, several.exit());
			assertTrue(several.out().matches("unknown +missing.cluster .*\nok .*d.cluster +failover: yes .*\n"),
					several.out());
			two.close();
			one.says("2-fencing");
			CommandLine fencing = status(both, "--json");
			assertEquals(1, fencing.exit());
			assertEquals(List.of("an-node02 is down", "an-node02 is being fenced", "r0 is frozen on an-node01", "r1 is frozen on an-node01", "r2 is frozen on an-node01", "storage_n02 went down with an-node02", "vm3 went down with an-node02", "vm4 went down with an-node02"), said(fencing).subList(0, 8));
			assertEquals("no", JsonParser.parseString(fencing.out()).getAsJsonObject().getAsJsonObject("failover").get("answer").getAsString());
			assertEquals(1, JsonParser.parseString(fencing.out()).getAsJsonObject().getAsJsonArray("causes").size(),
					fencing.out());
			one.says("3-moved");
			CommandLine moved = status(both);
			assertTrue(moved.out().contains("1 of 2 nodes in the cluster, 4 of 4 guests run") && moved.out().contains("vm1 vm2 vm3 vm4"), moved.out());
		}
		for (String session : Files.readAllLines(directory.resolve("sessions"))) {
			Wait.until("nothing is left of session " + session, () -> !isRunning(session));
		}
	}
}
