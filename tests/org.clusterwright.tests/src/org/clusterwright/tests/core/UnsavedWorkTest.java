package org.clusterwright.tests.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.core.editing.session.TypedValues.Spot;
import org.clusterwright.core.editing.session.TypedValues.Typed;
import org.clusterwright.core.editing.session.UnsavedWork;
import org.clusterwright.core.editing.session.UnsavedWorkStore;
import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.dsl.ide.ElementPath;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnsavedWorkTest {
	private static final URI DESIGN = URI.create("file:/home/me/a%20b.cluster");

	@TempDir
	Path directory;

	private static UnsavedWork work(String text) {
		ElementPath node = new ElementPath(List.of(new ElementPath.Step("statements", "Node", Optional.of("n\u00f61"), 0), new ElementPath.Step("statements", "Nic", Optional.empty(), 2)));
		return new UnsavedWork(DESIGN, "saved\n", text, Map.of(new FileRef("n1", "/etc/hosts"), new UnsavedWork.Edit("a\n", "b \"\n")),
				Map.of(new Spot("network.id", node), new Typed("Id:", "1x", Optional.of("not a number")), new Spot("network.nics/MTU", ElementPath.ROOT), new Typed("MTU", "", Optional.empty())));
	}

	@Test
	void whatIsReadIsWhatWasWritten() throws Exception {
		UnsavedWorkStore store = new UnsavedWorkStore(directory.resolve("unsaved"));
		store.keep(work("typed \ud83d\ude00\r\n"), store.announce(DESIGN));
		assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("unsaved"))));
		UnsavedWorkStore later = new UnsavedWorkStore(directory.resolve("unsaved"));
		assertEquals(Optional.of(work("typed \ud83d\ude00\r\n")), later.of(DESIGN));
		assertEquals(List.of(work("typed \ud83d\ude00\r\n")), later.all());
		assertEquals(Optional.empty(), later.of(URI.create("file:/other")));
		later.forget(URI.create("file:///home/me/a%20b.cluster"));
		assertTrue(later.all().isEmpty());
	}

	@Test
	void theLatestWordCountsWheneverItIsWritten() throws Exception {
		UnsavedWorkStore store = new UnsavedWorkStore(directory);
		long first = store.announce(DESIGN);
		long second = store.announce(DESIGN);
		store.keep(work("second"), second);
		store.keep(work("first"), first);
		assertEquals("second", store.of(DESIGN).orElseThrow().text());
		store.forget(DESIGN);
		store.keep(work("second"), second);
		assertTrue(store.all().isEmpty(), "a late writer brings back what was decided on");
	}

	@Test
	void whatItsFileSaysIsNotUnsaved() throws Exception {
		UnsavedWorkStore store = new UnsavedWorkStore(directory.resolve("unsaved"));
		URI design = Files.writeString(directory.resolve("a.cluster"), "typed").toUri();
		UnsavedWork work = new UnsavedWork(design, "before", "typed", Map.of(), Map.of());
		store.keep(work, store.announce(design));
		assertEquals(List.of(), store.all());
		store.keep(work, store.announce(design));
		Files.writeString(Path.of(design), "before");
		assertEquals(List.of(work), store.all());
	}

	@Test
	void whatIsDamagedIsNothing() throws Exception {
		UnsavedWorkStore store = new UnsavedWorkStore(directory);
		for (String text : List.of("", "{", "[]", "{\"version\":7}", "{\"version\":1}", work("x").toJson().replace("\"edits\":[[", "\"edits\":[[[],"))) {
			Files.writeString(directory.resolve("a.json"), text);
			assertEquals(List.of(), store.all(), text);
		}
	}
}
