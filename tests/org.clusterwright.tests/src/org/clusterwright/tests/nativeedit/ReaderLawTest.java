package org.clusterwright.tests.nativeedit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.formats.NativeReader;
import org.clusterwright.formats.ReadError;
import org.clusterwright.formats.ReadResult;
import org.clusterwright.formats.drbd.DrbdFileTree;
import org.clusterwright.formats.drbd.DrbdParser;
import org.clusterwright.formats.hosts.HostsParser;
import org.clusterwright.formats.ifcfg.IfcfgParser;
import org.clusterwright.formats.ifcfg.IfcfgTree;
import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.tests.Growth;
import org.clusterwright.tests.TimeLimits;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.fuzz.TextDamage;
import org.junit.jupiter.api.Test;

/** The law of the readers: print(read(text)) is text, for every sample of the field and every mutation of one. */
class ReaderLawTest {
	@Test
	void ifcfg() throws IOException {
		law(new IfcfgParser(), "(?i).*ifcfg-[^/]*", 240);
	}

	@Test
	void hosts() throws IOException {
		law(new HostsParser(), "(?i).*/[^/]*hosts[^/]*", 1);
	}

	@Test
	void drbd() throws IOException {
		law(new DrbdParser(), "(?i).*(\\.res(\\.\\d+)?|drbd[^/]*\\.conf[^/]*|global_common[^/]*|[^/]*drbd(adm|setup)[^/]*\\.txt)", 130);
	}

	@Test
	void xml() throws IOException {
		law(new XmlParser(), ".*/cluster.conf/.*", 50);
	}

	@Test
	void errorsHavePlaces() {
		assertEquals(List.of("1:10", "2:1", "2:5", "1:1"), places(new XmlParser().read("<a b=\"1\" b=\"3\">\n</x><!-- ").errors()));
		assertEquals(List.of("2:1", "3:1"), places(new IfcfgParser().read("A=1\nB=\"x\nif true\n").errors()));
		assertEquals(List.of("2:1"), places(new HostsParser().read("127.0.0.1 localhost\nlocalhost\n").errors()));
		assertEquals(List.of("1:17", "2:1"), places(new DrbdParser().read("resource r0 { a b }\n}\n").errors()));
		assertFalse(new DrbdParser().read("{".repeat(100_000)).errors().isEmpty());
		assertFalse(new DrbdParser().read("a {".repeat(100_000)).errors().isEmpty());
	}

	/** Pieces that made a reader go through the rest of the text for each of them: minutes for a megabyte, where one pass takes a moment. */
	@Test
	void largeTextsAreReadInOnePass() {
		List<NativeReader<?>> readers = List.of(new IfcfgParser(), new HostsParser(), new DrbdParser(),
				new XmlParser());
		for (String piece : List.of("\"", "A=\"\\\"\n", "A=\\''\"'\"\n", "A=\"\n\" x\n", "a {", "1.2.3.4 a\n", "<a b=\"", "<!--", "</a>", "<a>", "<![CDATA[")) {
			Path name = Path.of(piece.strip());
			for (NativeReader<?> reader : readers) {
				assertTrue(Growth.isLinear(piece, 320_000, text -> assertLaw(reader, text, name)),
						reader.getClass().getSimpleName() + " is not linear for many of " + piece);
			}
			if (TimeLimits.APPLY) {
				long start = System.nanoTime();
				readers.forEach(reader -> assertLaw(reader, piece.repeat(1_000_000 / piece.length()), name));
				TimeLimits.checkSince("four readers, 1 MB of " + piece.replace('\n', ' '), start,
						Duration.ofSeconds(20));
			}
		}
	}

	@Test
	void valuesAreWhatTheShellMakesOfThem() {
		ReadResult<IfcfgTree> read = new IfcfgParser().read("A=\"a \\\"b\\\" \\$c\"'d e'\\ f # why\nexport B=\n");
		assertEquals("a \"b\" $cd e f", ((IfcfgTree.Assignment) read.tree().get(0)).value());
		assertEquals("", ((IfcfgTree.Assignment) read.tree().get(1)).value());
		DrbdFileTree tree = new DrbdParser().read("handlers { split-brain \"a; b\"; }").tree().get(0);
		assertEquals("a; b", ((DrbdFileTree.Entry) ((DrbdFileTree.Section) tree).body().get(0)).values().get(0).unquoted());
	}

	private static List<String> places(List<ReadError> errors) {
		return errors.stream().map(e -> e.place().line() + ":" + e.place().column()).toList();
	}

	private static <T> void law(NativeReader<T> reader, String path, int atLeast) throws IOException {
		Path corpus = Tool.oracle("corpus");
		Pattern wanted = Pattern.compile(path);
		List<Path> files;
		try (Stream<Path> all = Files.walk(corpus)) {
			files = all.filter(p -> Files.isRegularFile(p) && wanted.matcher(p.toString()).matches()).sorted().toList();
		}
		assertTrue(files.size() >= atLeast, "only " + files.size() + " samples");
		Random random = new Random(3);
		for (Path file : files) {
			String text = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
			assertLaw(reader, text, file);
			assertLaw(reader, text.replace("\n", "\r\n"), file);
			for (int i = 0; i < 40; i++) {
				assertLaw(reader, TextDamage.random(text, random), file);
			}
		}
	}

	private static <T> void assertLaw(NativeReader<T> reader, String text, Path file) {
		assertEquals(text, reader.print(reader.read(text).tree()), file.toString());
	}
}
