package org.clusterwright.tests.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.Passwords;
import org.clusterwright.formats.TracedText;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Secrets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The quick test for passwords must never hide one from the exact test. */
class PasswordWordsTest {
	@ParameterizedTest
	@ValueSource(strings = {"pass", "PASSWD", "Secret", "community", "session_auth", "apikey", "api-token", "PSK",
			"rootpw", "bindpw", "requirepass", "masterauth", "KEY", "key1"})
	void wordIsFoundWhereverItStands(String word) {
		for (String text : List.of(word, word + "=x", "a " + word, "\u00e4\u4e2d\n" + word + " x", "pa" + word)) {
			assertTrue(Secrets.mayNamePassword(text), text);
		}
	}

	@ParameterizedTest
	@CsvSource({"keymap=de passwd=x, true", "keypass=x, false", "passthrough key1=x, true", "Passphrase x, true",
			"PASSWORD=x, true", "keymap=de, false", "# passwd=x, false", "passwd=/etc/key, false"})
	void writtenPasswordIsFoundBehindWordsThatBeginAlike(String line, boolean secret) {
		Origin written = new Origin.Set(DesignFactory.eINSTANCE.createSetting(), DesignPackage.Literals.SETTING__KEY);
		TracedText text = new TracedWriter().line(written, "keyboard secretary").put(written, line).finish();
		assertEquals(secret, Passwords.literalIn(text, NativeSyntax.PLAIN));
	}

	@ParameterizedTest
	@ValueSource(strings = {"", "ke", "pas", "0as", "+ey", "secre", "sector comment session"})
	void otherTextIsPassedOver(String text) {
		assertFalse(Secrets.mayNamePassword(text), text);
	}
}
