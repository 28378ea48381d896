package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.dsl.ide.Highlighting.Kind;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.Colours;
import org.clusterwright.ui.compare.NativeCompareInput;
import org.clusterwright.ui.compare.TextSide;
import org.clusterwright.ui.design.LastWritten;
import org.clusterwright.ui.editor.DesignEditor;
import org.clusterwright.ui.preview.GeneratedPane;
import org.eclipse.compare.ITypedElement;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.resources.IResource;
import org.eclipse.core.runtime.NullProgressMonitor;
import org.eclipse.core.runtime.preferences.InstanceScope;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.jface.text.IDocument;
import org.eclipse.jface.text.ITextHover;
import org.eclipse.jface.text.ITextHoverExtension2;
import org.eclipse.jface.text.ITextOperationTarget;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.SashForm;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Image;
import org.eclipse.swt.graphics.ImageData;
import org.eclipse.swt.graphics.RGB;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Link;
import org.eclipse.swt.widgets.Text;
import org.eclipse.swt.widgets.ToolBar;
import org.eclipse.swt.widgets.ToolItem;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.swt.widgets.TreeItem;
import org.eclipse.ui.IPageLayout;
import org.eclipse.ui.handlers.IHandlerService;
import org.eclipse.ui.ide.ResourceUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BesideTest {
	private static final FileRef BRIDGE = new FileRef("an-node01", "/etc/sysconfig/network-scripts/ifcfg-vbr2");
	private static final FileRef CLUSTER = new FileRef("an-node01", "/etc/cluster/cluster.conf");

	private static final String NETWORK = "org.clusterwright.ui.page.network";

	private DesignEditor editor;

	@BeforeEach
	void begin() {
		InstanceScope.INSTANCE.getNode("org.clusterwright.ui").remove("beside");
	}

	@AfterEach
	void close() {
		Workbench.closeEditors();
	}

	private GeneratedPane open(String project) throws Exception {
		editor = Workbench.open(Workbench.tutorial(project));
		Workbench.shownBeside(editor);
		return pane();
	}

	private GeneratedPane pane() {
		return Workbench.pane(editor);
	}

	private static Tree tree() {
		return Workbench.find(Tree.class, "generated.tree");
	}

	private static StyledText text() {
		return Workbench.find(StyledText.class, "generated.text");
	}

	private static String why() {
		return Workbench.find(Link.class, "generated.why").getText();
	}

	private void show(FileRef file) {
		pane().select(file);
		assertEquals(Optional.of(file), pane().shown().map(GeneratedPane.Shown::ref));
	}

	/** Puts the caret behind words of the design. */
	private void caret(String words) {
		IDocument document = editor.source().document();
		int at = document.get().indexOf(words);
		assertTrue(at >= 0, words);
		editor.source().viewer().getTextWidget().setFocus();
		editor.source().viewer().setSelectedRange(at + words.length(), 0);
	}

	/** The lines of the shown file, of those that can be seen, whose margin has a colour. */
	private static List<String> painted(String colour) {
		StyledText text = text();
		ImageData pixels = pixels(Workbench.find(Control.class, "generated.margin"));
		RGB wanted = JFaceResources.getColorRegistry().getRGB("org.clusterwright.ui.colour." + colour);
		int x = 5;
		return IntStream.range(text.getTopIndex(), text.getLineCount()).filter(l -> text.getLinePixel(l) >= 0 && text.getLinePixel(l) + text.getLineHeight() < pixels.height)
				.filter(l -> pixels.palette.getRGB(pixels.getPixel(x, text.getLinePixel(l) + 2)).equals(wanted)).mapToObj(text::getLine).toList();
	}

	/** The number of the line with these words in the design. */
	private int line(String words) {
		String text = editor.source().document().get();
		return (int) text.substring(0, text.indexOf(words)).lines().count() + (text.charAt(text.indexOf(words) - 1) == '\n' ? 1 : 0);
	}

	private static List<String> labels() {
		return Arrays.stream(tree().getItems()).flatMap(n -> Stream.concat(Stream.of(n), Arrays.stream(n.getItems()))).map(TreeItem::getText).toList();
	}

	private static String label(String file) {
		return labels().stream().filter(l -> l.startsWith(file)).findFirst().orElse("");
	}

	private static void run(String command) throws Exception {
		Workbench.window().getService(IHandlerService.class).executeCommand(command, null);
	}

	private static void until(BooleanSupplier condition, String otherwise) {
		until(condition, () -> otherwise);
	}

	private static void until(BooleanSupplier condition, Supplier<String> otherwise) {
		assertTrue(Workbench.until(condition), otherwise);
	}

	private static void click(StyledText text, int offset) {
		text.setFocus();
		text.setSelection(offset);
		Event up = new Event();
		up.button = 1;
		text.notifyListeners(SWT.MouseUp, up);
	}

	@Test
	void theSplitIsThereByDefaultAndItsStateIsRestored() throws Exception {
		open("split");
		IFile file = ResourceUtil.getFile(editor.getEditorInput());
		SashForm split = Workbench.find(SashForm.class, "beside.split");
		split.setWeights(500, 500);
		Workbench.closeEditors();
		editor = Workbench.open(file);
		until(editor::isBesideOpen, "it was open, and is not any more");
		split = Workbench.find(SashForm.class, "beside.split");
		assertEquals(500, split.getWeights()[1] * 1000L / Arrays.stream(split.getWeights()).sum(), 12);
		run("org.clusterwright.ui.toggleBeside");
		assertFalse(editor.isBesideOpen());
		Workbench.closeEditors();
		editor = Workbench.open(file);
		assertFalse(editor.isBesideOpen());
		run("org.clusterwright.ui.toggleBeside");
		assertTrue(editor.isBesideOpen());
		until(() -> pane().shown().isPresent(), "no files after it was opened again");
		split = Workbench.find(SashForm.class, "beside.split");
		assertEquals(500, split.getWeights()[1] * 1000L / Arrays.stream(split.getWeights()).sum(), 12);
	}

	@Test
	void whereTheShownFileIsGoneTheOneInItsPlaceIsShown() throws Exception {
		String design = """
				cluster small version 1 {
				    stack rhcs3
				    network net 10.20.0.0/16 on nic eth0 cluster
				    fence-device ipmi per node agent fence_ipmilan { login root  passwd secret ipmi }
				    node a id 1 { bmc 10.20.1.1  nic eth0 mac 00:00:5E:00:53:10  method m { call ipmi } }
				    node b id 2 { bmc 10.20.1.2  nic eth0 mac 00:00:5E:00:53:11  method m { call ipmi } }
				    node c id 3 { bmc 10.20.1.3  nic eth0 mac 00:00:5E:00:53:12  method m { call ipmi } }
				}
				""";
		editor = Workbench.open(Workbench.design("gone", design));
		until(() -> pane().shown().isPresent(), "no file is shown");
		String path = "/etc/sysconfig/network-scripts/ifcfg-eth0";
		show(new FileRef("b", path));
		replaceBy(design.replace("node b", "node bee"), new FileRef("bee", path));
		assertTrue(text().getText().contains("DEVICE=\"eth0\""), text().getText());
		replaceBy(design.replaceAll("    node b [^\n]*\n", ""), new FileRef("c", path));
		replaceBy(design.replaceAll("    node [bc] [^\n]*\n", ""), new FileRef("a", path));
		assertEquals("ifcfg-eth0", tree().getSelection()[0].getText().replaceFirst(" .*", ""));
		show(new FileRef("a", path));
		String other = design.replaceAll("    node [bc] [^\n]*\n", "").replace("eth0", "eth1");
		editor.source().document().set(other);
		until(() -> pane().shown().isPresent() && text().getText().contains("eth1"), () -> "nothing is shown for a NIC that is gone: " + pane().chosen());
	}

	private void replaceBy(String design, FileRef shown) {
		editor.source().document().set(design);
		until(() -> pane().shown().map(GeneratedPane.Shown::ref).equals(Optional.of(shown)), () -> "shown: " + pane().shown().map(GeneratedPane.Shown::ref) + " instead of " + shown);
	}

	@Test
	void theCaretLightsUpTheLinesThatItMakes() throws Exception {
		open("caret");
		show(BRIDGE);
		caret("gateway 10.255.255");
		until(() -> painted("made").equals(List.of("GATEWAY=\"10.255.255.254\"")), () -> "lit: " + painted("made") + labels());
		until(() -> label("ifcfg-vbr2").startsWith("ifcfg-vbr2 2 lines"), "the tree does not say it");
		until(() -> why().contains("line " + line("gateway 10.255.255")), BesideTest::why);
		caret("network ifn \"Internet-Facing Network\" 10.255");
		until(() -> painted("made").size() > 2, "the block lights up little");
		caret("// Node N is .0.N");
		until(() -> painted("made").isEmpty(), "a comment makes something");
	}

	@Test
	void onlyFilesMadeByTheSelectionAndTheNextLine() throws Exception {
		open("only");
		caret("gateway 10.255.255");
		until(() -> !label("ifcfg-vbr2 2 lines").isEmpty(), () -> labels().toString());
		run("org.clusterwright.ui.onlyMade");
		until(() -> labels().stream().filter(l -> l.startsWith("ifcfg")).allMatch(l -> l.startsWith("ifcfg-vbr2 2 lines")) && !label("ifcfg-vbr2").isEmpty(), labels().toString());
		run("org.clusterwright.ui.nextMade");
		assertEquals("GATEWAY=\"10.255.255.254\"", text().getLine(text().getLineAtOffset(text().getCaretOffset())));
		run("org.clusterwright.ui.onlyMade");
		until(() -> !label("cluster.conf").isEmpty(), "the others do not come back");
	}

	@Test
	void aClickInAFileSelectsWhatItComesFrom() throws Exception {
		open("click");
		show(BRIDGE);
		click(text(), text().getText().indexOf("10.255.255.254"));
		StyledText source = editor.source().viewer().getTextWidget();
		assertTrue(source.getSelectionText().contains("10.255.255.254"), source.getSelectionText());
		assertTrue(text().isFocusControl(), "the focus went away");
		assertTrue(why().startsWith("Set in the design: <a"), why());
	}

	@Test
	void aFieldOfAFormLightsUpTheLinesThatItMakes() throws Exception {
		open("forms");
		show(BRIDGE);
		editor.setActivePage(NETWORK);
		Clicks.select("network.outline", "Networks", "ifn");
		until(() -> painted("made").size() > 5, () -> "of the network: " + painted("made"));
		Text gateway = Workbench.find(Text.class, "network.gateway");
		until(() -> gateway.getText().equals("10.255.255.254"), gateway::getText);
		gateway.setFocus();
		until(() -> painted("made").equals(List.of("GATEWAY=\"10.255.255.254\"")), () -> "of the gateway: " + painted("made"));
		until(() -> label("ifcfg-vbr2").startsWith("ifcfg-vbr2 2 lines"), () -> "the tree does not say it: " + labels());
		Workbench.picture("beside-form");
		editor.setActivePage("org.clusterwright.ui.source");
		editor.reveal(Place.START);
		until(() -> painted("made").isEmpty(), () -> "the text does not count again: " + painted("made"));
	}

	@Test
	void aClickInAFileSelectsTheElementOnItsForm() throws Exception {
		open("forms-click");
		show(BRIDGE);
		editor.setActivePage("org.clusterwright.ui.page.fencing");
		click(text(), text().getText().indexOf("10.255.255.254"));
		assertEquals(NETWORK, editor.getActivePageInstance().getId());
		assertTrue(text().isFocusControl(), "the focus went away");
		until(() -> Arrays.stream(Workbench.find(Tree.class, "network.outline").getSelection())
				.anyMatch(i -> i.getText().equals("ifn")), "the network is not selected");
		until(() -> label("ifcfg-vbr2").startsWith("ifcfg-vbr2 2 lines"), () -> labels().toString());
	}

	@Test
	void theButtonStaysPressedWhileAnotherPartIsActive() throws Exception {
		open("button");
		until(() -> button().getSelection(), "not pressed");
		Workbench.page().activate(Workbench.page().showView(IPageLayout.ID_PROBLEM_VIEW));
		Idle.await();
		assertTrue(button().getSelection() && button().isEnabled(), "not pressed while a view is active");
		run("org.clusterwright.ui.toggleBeside");
		until(() -> !button().getSelection(), "still pressed");
	}

	private static ToolItem button() {
		return Workbench.all(ToolBar.class, Workbench.window().getShell()).stream().flatMap(b -> Arrays.stream(b.getItems()))
				.filter(i -> i.getToolTipText() != null && i.getToolTipText().startsWith("Show Generated Files")).findFirst().orElseThrow();
	}

	@Test
	void ofADerivedLineTheRuleIsShownAndF3GoesThere() throws Exception {
		open("derived");
		show(BRIDGE);
		StyledText source = editor.source().viewer().getTextWidget();
		source.setSelection(0);
		click(text(), text().getText().indexOf("10.255.0.1"));
		assertEquals("", source.getSelectionText());
		assertTrue(why().startsWith("Derived: first address of the subnet plus the node ID; <a"), why());
		assertTrue(why().contains("node an-node01, line " + line("node an-node01 ")), why());
		run("org.clusterwright.ui.openOrigin");
		assertTrue(source.getSelectionText().startsWith("node an-node01"), source.getSelectionText());
	}

	@Test
	void theHoverSaysWhyALineIsThere() throws Exception {
		open("hover");
		show(BRIDGE);
		int offset = text().getText().indexOf("10.255.0.1");
		ITextHover hover = pane().configuration().getTextHover(pane().viewer(), IDocument.DEFAULT_CONTENT_TYPE);
		String says = ((ITextHoverExtension2) hover).getHoverInfo2(pane().viewer(), hover.getHoverRegion(pane().viewer(), offset)).toString();
		assertTrue(says.contains("first address of the subnet plus the node ID"), says);
		assertTrue(says.contains("network ifn, line " + line("network ifn ")), says);
		assertTrue(says.contains("node an-node01, line " + line("node an-node01 ")), says);
	}

	@Test
	void filesKeepTheirPlaceAndShowWhatAnEditChanged() throws Exception {
		open("keep");
		show(CLUSTER);
		StyledText text = text();
		text.setTopIndex(6);
		text.setSelection(text.getOffsetAtLine(8), text.getOffsetAtLine(9));
		int top = text.getTopIndex();
		String selected = text.getSelectionText();
		TreeItem item = tree().getItem(0);
		IDocument document = editor.source().document();
		document.replace(document.get().indexOf("version 8"), 9, "version 9");
		until(() -> text().getText().contains("config_version=\"9\""), "not fresh");
		assertEquals(top, text().getTopIndex());
		assertEquals(selected, text().getSelectionText());
		assertTrue(item == tree().getItem(0) && !item.isDisposed(), "the tree was built anew");
		until(() -> label("cluster.conf").contains("just edited"), () -> labels().toString());
		assertFalse(label("hosts").contains("just edited"), label("hosts"));
		editor.source().viewer().doOperation(ITextOperationTarget.UNDO);
		until(() -> !label("cluster.conf").contains("just edited"), () -> "changed, though all is as it was saved: " + labels());
	}

	@Test
	void generateWritesTheFilesAndTheirStateIsShown() throws Exception {
		open("export");
		assertFalse(label("cluster.conf").contains("unchanged"), label("cluster.conf"));
		generate();
		until(() -> label("hosts").contains("  unchanged") && label("cluster.conf").contains("  unchanged"), () -> labels().toString());
		IFile file = ResourceUtil.getFile(editor.getEditorInput());
		Path written = LastWritten.directory(file).orElseThrow();
		assertEquals(file.getProject().getLocation().toPath().resolve("an-clusterA-generated"), written);
		assertTrue(Files.readString(written.resolve("an-node01/etc/cluster/cluster.conf")).contains("config_version=\"8\""));
		IDocument document = editor.source().document();
		document.replace(document.get().indexOf("version 8"), 9, "version 9");
		until(() -> label("cluster.conf").contains("  changed"), () -> labels().toString());
		assertTrue(label("hosts").contains("  unchanged"), label("hosts"));
		Files.delete(written.resolve("an-node01/etc/hosts"));
		file.getProject().refreshLocal(IResource.DEPTH_INFINITE, new NullProgressMonitor());
		until(() -> label("hosts").contains("  new"), () -> labels().toString());
		show(CLUSTER);
		run("org.clusterwright.ui.compareExport");
		NativeCompareInput input = compared();
		assertTrue(text(input.content().root().getLeft()).contains("config_version=\"9\""));
		assertTrue(text(input.content().root().getRight()).contains("config_version=\"8\""));
		assertEquals("Lines that differ: 1.", Workbench.find(Label.class, "compare.summary").getText());
	}

	@Test
	void whatGetsAnotherNumberThanInTheWrittenFilesIsMarkedWhileTyping() throws Exception {
		open("renumbered");
		generate();
		IDocument document = editor.source().document();
		String before = document.get();
		document.set(before.replaceFirst("(?m)^( +resource r0 .*\n)( +resource r1 .*\n)", "$2$1"));
		until(() -> renumbered() == 2, () -> renumbered() + " findings");
		document.set(before);
		until(() -> renumbered() == 0, () -> renumbered() + " findings");
	}

	private long renumbered() {
		return editor.session().orElseThrow().current().stream().flatMap(s -> s.findings().stream()).filter(f -> f.code() == Code.RENUMBERED).count();
	}

	/** Says yes to the dialog, and to the box that names the secrets without a value, which the tutorial has. */
	private static void generate() throws Exception {
		boolean[] warned = {false};
		DialogWait.when("the Generate dialog", () -> generateButton("Generate"), generate -> {
			DialogWait.when("the missing secrets", () -> generateButton("OK"), ok -> {
				warned[0] = true;
				ok.notifyListeners(SWT.Selection, new Event());
			});
			generate.notifyListeners(SWT.Selection, new Event());
		});
		run("org.clusterwright.ui.generate");
		until(() -> warned[0], "the missing secrets were not named");
	}

	private static Optional<Button> generateButton(String text) {
		return Arrays.stream(Display.getCurrent().getShells())
				.filter(s -> s.isVisible() && s.getText().equals("Generate"))
				.flatMap(s -> Workbench.all(Button.class, s).stream())
				.filter(b -> b.isEnabled() && b.getText().replace("&", "").equals(text)).findFirst();
	}

	private static NativeCompareInput compared() {
		until(() -> Workbench.page().getActiveEditor().getEditorInput() instanceof NativeCompareInput input && input.content() != null
				&& !Workbench.all(StyledText.class, Workbench.window().getShell()).isEmpty(), "no compare editor");
		return (NativeCompareInput) Workbench.page().getActiveEditor().getEditorInput();
	}

	private static String text(ITypedElement side) {
		return ((TextSide) side).text();
	}

	@Test
	void nodesAreComparedAndWhatShouldNotDifferStandsOut() throws Exception {
		String text = Workbench.tutorialText();
		int nic = text.indexOf("switch2 port 12");
		String odd = text.substring(0, nic + 15) + " { raw /etc/sysconfig/network-scripts/ifcfg-eth5 \"ETHTOOL_OPTS=x\" }" + text.substring(nic + 15);
		editor = Workbench.open(Workbench.design("nodes", odd));
		until(() -> pane().shown().isPresent(), "no file is shown");
		FileRef eth5 = new FileRef("an-node01", "/etc/sysconfig/network-scripts/ifcfg-eth5");
		until(() -> label("ifcfg-eth5").contains("differs between nodes"), () -> labels().toString());
		assertFalse(label("ifcfg-eth4").contains("differs"), label("ifcfg-eth4"));
		show(eth5);
		run("org.clusterwright.ui.compareNodes");
		NativeCompareInput input = compared();
		assertTrue(input.getTitle().endsWith("an-node01 and an-node02, unexpected: 1"), input.getTitle());
		assertTrue(text(input.content().root().getLeft()).contains("HWADDR=\"00:1B:21:BF:70:02\""));
		assertTrue(text(input.content().root().getRight()).contains("HWADDR=\"00:00:5E:00:53:25\""));
		until(() -> Workbench.all(StyledText.class, Workbench.window().getShell()).stream()
				.anyMatch(t -> t.getText().contains("ETHTOOL_OPTS=x\n") || t.getText().endsWith("ETHTOOL_OPTS=x")), "the text is not shown");
	}

	@Test
	void errorsLeaveTheLastFilesGrey() throws Exception {
		open("grey");
		show(CLUSTER);
		IDocument document = editor.source().document();
		document.replace(document.get().indexOf("bond0 bridge"), 5, "nowhere");
		Color grey = Colours.of(Kind.COMMENT);
		until(() -> darkest() > 100 && grey.equals(tree().getForeground()), "not grey");
		document.replace(document.get().indexOf("nowhere"), 7, "bond0");
		until(() -> darkest() < 70, "still grey");
		show(new FileRef("an-node01", "/etc/hosts"));
		document.replace(document.get().indexOf("bond0 bridge"), 5, "nowhere");
		until(() -> grey.equals(tree().getForeground()), "not grey");
		document.replace(document.get().indexOf("nowhere"), 7, "bond0");
		until(() -> darkest() < 70 && text().getStyleRangeAtOffset(text().getText().stripTrailing().length() - 1) == null, "the last host name is still grey");
	}

	/** How dark the darkest letter on the screen is, from 0 for black to 255. */
	private static int darkest() {
		ImageData pixels = pixels(text());
		int[] upperHalf = new int[pixels.width * (pixels.height / 2)];
		pixels.getPixels(0, 0, upperHalf.length, upperHalf, 0);
		return IntStream.range(0, upperHalf.length).filter(i -> i % pixels.width > 20 && i % pixels.width < pixels.width - 30)
				.map(i -> pixels.palette.getRGB(upperHalf[i]).green).min().orElseThrow();
	}

	private static ImageData pixels(Control text) {
		until(() -> text.getSize().x > 0 && text.getSize().y > 0, "the file was never laid out");
		// Asked in a loop, the repaints would otherwise starve the asyncExec that brings the colours.
		Workbench.settle();
		text.redraw();
		text.update();
		Image image = new Image(text.getDisplay(), text.getSize().x, text.getSize().y);
		GC gc = new GC(text);
		gc.copyArea(image, 0, 0);
		gc.dispose();
		ImageData pixels = image.getImageData();
		image.dispose();
		return pixels;
	}
}
