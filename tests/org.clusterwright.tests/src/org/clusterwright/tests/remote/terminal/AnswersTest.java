package org.clusterwright.tests.remote.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** What a host hears when it asks, and what it cannot ask. */
class AnswersTest {
	private final Screens screens = new Screens(80, 24, 100);

	private String answer(String question) {
		screens.heard.clear();
		screens.say(question.replace('^', '\u001b'));
		return String.join(" ", screens.heard);
	}

	@Test
	void programsLearnWhatTheTerminalIs() {
		assertEquals("^[?64;6;21;22;28c", answer("^[c"));
		assertEquals("^[>41;354;0c", answer("^[>c"));
		assertEquals("^[0n^[3;5R^[?3;5R", answer("^[3;5H^[5n^[6n^[?6n"));
		assertEquals("^[?2004;2$y^[?2004;1$y^[?4711;0$y^[4;2$y", answer("^[?2004$p^[?2004h^[?2004$p^[?4711$p^[4$p"));
		assertEquals("^P1$r0;1;4:3;38:5:200;48:2::1:2:3m^\\", answer("^[1;4:3;38;5;200;48:2::1:2:3m^P$qm^\\"));
		assertEquals("^P1$r2;9r^\\^P0$r^\\^P0+r^\\", answer("^[2;9r^P$qr^\\^P$qx^\\^P+q544e^\\"));
		assertEquals("", answer("^]11;?\u0007"), "the colours are not told");
	}

	@Test
	void nothingOfTheUsersIsTold() {
		assertEquals("title rm -rf /", answer("^]2;rm -rf /\u0007"));
		// The title, its icon, the clipboard, a colour of the palette, the answer-back, a checksum of the screen.
		assertEquals("", answer("^[21t^[20t^]52;c;?\u0007^]4;1;?\u0007\u0005^[1;1;1;1;1;1*y"));
	}

	@Test
	void titlesAndBells() {
		assertEquals("bell title a", answer("\u0007\u0007^]0;\u0001a\u202e\u009b\u0007"));
		assertEquals("", answer("^[22;0t^]2;b\u0007^[23;0t"), "vim was there and put it back");
		assertEquals("title " + "x".repeat(256), answer("^]2;" + "x".repeat(5000) + "^\\"));
		assertEquals("", answer("^]2;never ended ^[m"));
	}
}
