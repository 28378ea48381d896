package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

import org.clusterwright.apply.act.ServerReload;
import org.clusterwright.apply.state.PendingRestart;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scripts that keep a node's records of old files. */
@StartsPrograms
class RestartRecordTest {
	@TempDir
	Path directory;

	private String run(String commands) throws IOException {
		return Tool.run(directory, Map.of(), PendingRestart.FUNCTIONS
				+ DataLines.text(ServerReload.class, "reload.sh") + Designs.read("testdata/restarts/node.sh")
				+ commands, "sh").output().replace(directory.toRealPath() + "/", "");
	}

	@Test
	void aRecordEndsWithItsProcessAndOutlastsARefresh() throws IOException {
		assertEquals("web restart conf\n-\nweb restart conf\n-\n-\n", run("""
				start_server; note_file web web '' restart "$conf"; show
				record monitor 0 20; show
				stop_server; start_server; show
				"""));
	}

	@Test
	void withoutAProcessPacemakersCallDecidesAndNothingReloads() throws IOException {
		assertEquals("web restart conf\n-\n-\n-\n", run("""
				record start 0 7; note_file web '' '' reload "$conf"; show
				record stop 0 8; show
				record start 0 9; show
				"""));
	}

	@Test
	void aStandbyGetsNoRecord() throws IOException {
		assertEquals("-\n", run("""
				record monitor 7 3; note_file web '' '' restart "$conf"; show
				"""));
	}

	@Test
	void aRollbackEndsIt() throws IOException {
		assertEquals("-\n", run("""
				start_server; note_file web web '' restart "$conf"
				cp "$conf" "$state/active$conf"; echo old > "$conf"; note_file web web '' restart "$conf"; show
				"""));
	}

	@Test
	void onlyAServerThatPassesItsTestGetsTheSignal() throws IOException {
		assertEquals("refused\nweb reload conf\n-\nweb is reloaded.\n-\n", run("""
				start_server; note_file web web '' reload "$conf"
				reload_server web KILL false 2> /dev/null || echo refused; show
				reload_server web CONT true; show
				"""));
	}

	@Test
	void aServerThatEndsAfterTheSignalIsNotReloaded() throws IOException {
		assertEquals("failed\n", run("""
				start_server; note_file web web '' reload "$conf"
				reload_server web KILL true 2> /dev/null || echo failed
				"""));
	}

	@Test
	void aServerThatNeedsARestartIsNotReloaded() throws IOException {
		assertEquals("web needs a restart, so it is not reloaded.\n", run("""
				start_server; note_file web web '' restart "$conf"; note_file web web '' reload "$conf"
				reload_server web KILL true
				"""));
	}

	@Test
	void aGuestsRecordIsInItsRunningDomain() throws IOException {
		assertEquals("vm1 restart conf\n-\n-\n", run("""
				echo '<domain><name>vm1</name></domain>' | tee "$state/active$conf" > "$domains/vm1.xml"
				note_guest vm1 "$conf"; show
				echo '<domain/>' > "$domains/vm1.xml"; show
				"""));
	}
}
