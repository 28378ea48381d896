package org.clusterwright.tests.remote.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.clusterwright.remote.terminal.Place;
import org.clusterwright.remote.terminal.Selection;
import org.clusterwright.remote.terminal.Terminal.Link;
import org.junit.jupiter.api.Test;

/** Text services: selections, words, links, find, the session log. */
class TextsTest {
	private final Screens screens = new Screens(20, 5, 1000);

	private String text(Selection selection) {
		return screens.terminal.text(selection);
	}

	private String word(int x, int y) {
		return text(screens.terminal.word(screens.frame.place(x, y)));
	}

	@Test
	void wordsAreWhatAdministratorsCopy() {
		screens.say("vi /etc/cluster.conf; \r\n(10.20.0.1) 中文字 \"x\"").shown();
		assertEquals("/etc/cluster.conf", word(5, 0));
		// It goes on in the next row.
		assertEquals("/etc/cluster.conf", word(19, 0));
		assertEquals("10.20.0.1", word(5, 2));
		assertEquals("中文字", word(15, 2));
		assertEquals("中文字", word(14, 2));
		assertEquals(" ", word(11, 2));
		assertEquals("", word(3, 4));
	}

	@Test
	void selectionsHaveWholeLinesAndBlocks() {
		screens.say("one   \r\n0123456789abcdefghijklmno\r\ntwo").shown();
		assertEquals("one\n0123456789abcdefghijklmno\n", text(screens.terminal.line(new Place(0, 2)).with(screens.terminal.line(new Place(1, 1)))));
		assertEquals("one\n0123456789abcdefghijklmno\ntwo\n\n", text(screens.terminal.all()));
		Selection block = new Selection(screens.frame.place(3, 1), screens.frame.place(1, 3), true);
		assertEquals("123\nlmn\nwo", text(block));
		assertEquals(List.of(1, 4), List.of(screens.frame.selectedFrom(block, 2), screens.frame.selectedTo(block, 2)));
		Selection plain = new Selection(screens.frame.place(3, 1), screens.frame.place(2, 2));
		assertEquals("3456789abcdefghijkl", text(plain));
		assertEquals(List.of(3, 20, 0, 2), List.of(screens.frame.selectedFrom(plain, 1), screens.frame.selectedTo(plain, 1), screens.frame.selectedFrom(plain, 2), screens.frame.selectedTo(plain, 2)));
		assertTrue(screens.frame.selectedTo(plain, 3) <= screens.frame.selectedFrom(plain, 3));
	}

	private String link(int x, int y) {
		return screens.terminal.link(screens.frame.place(x, y)).map(Link::target).orElse("");
	}

	@Test
	void linksAreFoundInTextAndTakenFromPrograms() {
		screens.say("see https://example.org/a?b=c. Or \u001b]8;id=1;file:///etc/passwd\u001b\\here\u001b]8;;\u0007 now").shown();
		assertEquals(List.of("", "https://example.org/a?b=c", "https://example.org/a?b=c", "", "file:///etc/passwd", ""), List.of(link(2, 0), link(4, 0), link(8, 1), link(10, 1), link(15, 1), link(19, 1)));
		assertEquals("here", text(screens.terminal.link(screens.frame.place(16, 1)).orElseThrow().text()));
	}

	@Test
	void findsWideTextAndWhatScrolledAway() {
		screens.say("中文 Error 1\r\n".repeat(300));
		List<Selection> found = new ArrayList<>();
		screens.terminal.find(Pattern.compile("error", Pattern.CASE_INSENSITIVE), found::add);
		assertEquals(300, found.size());
		assertEquals(new Selection(new Place(299, 5), new Place(299, 10)), found.getFirst());
		assertEquals("Error", text(found.getLast()));
		screens.frame.show(found.getLast().from());
		screens.frame.update();
		assertEquals(0, screens.frame.row(found.getLast().from()));
	}

	@Test
	void theLogHasWhatWasToBeSeenInTheEnd() {
		StringBuilder log = new StringBuilder();
		screens.say("before\r\n");
		screens.terminal.log(log::append);
		screens.say("$ lx\b \b\u001b[1;32ms\u001b[m\r\n10 %\r55 %\r100 %\r\n0123456789abcdefghijklmno\r\n");
		screens.say("\u001b[?1049hfull screen\r\n\u001b[?1049l");
		screens.say("Password: ");
		screens.terminal.log(null);
		screens.say("after\r\n");
		assertEquals("$ ls\n100 %\n0123456789abcdefghijklmno\nPassword:\n", log.toString());
	}

	/** Characters, sequences and packets end where they want to: however a text is cut, it reads the same. */
	@Test
	void packetsCanEndAnywhere() {
		byte[] text = "é中\ud83d\ude00e\u0301 \u001b[1;38;5;208mx\u001b[0m\u001b[38;2;1;2;3my\u001b[4:3;58;5;1mz\u001b[m \u00c3( \u001b(0qx\u001b(B \u001b]8;;http://a/\u0007l\u001b]8;;\u0007 end of it".getBytes(StandardCharsets.UTF_8);
		Screens whole = new Screens(60, 2, 10);
		whole.terminal.feed(text, 0, text.length);
		whole.frame.update();
		for (int size = 1; size < 40; size++) {
			Screens cut = new Screens(60, 2, 10);
			for (int at = 0; at < text.length; at += size) {
				cut.terminal.feed(text, at, Math.min(size, text.length - at));
			}
			assertEquals(whole.shown(), cut.shown(), "packets of " + size);
			for (int x = 0; x < 60; x++) {
				assertEquals(whole.frame.row(0).look(x), cut.frame.row(0).look(x), "packets of " + size + ", cell " + x);
			}
		}
		assertEquals("é中\ud83d\ude00e\u0301 xyz \u00c3( ─│ l end of it", whole.shown());
	}
}
