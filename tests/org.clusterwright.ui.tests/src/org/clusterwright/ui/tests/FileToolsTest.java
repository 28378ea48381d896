package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.dsl.ide.Highlighting.Kind;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.ui.Colours;
import org.clusterwright.ui.editor.DesignEditor;
import org.clusterwright.ui.preview.GeneratedPane;
import org.clusterwright.ui.preview.NativeColouring;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.swt.widgets.MenuItem;
import org.eclipse.swt.widgets.Text;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.swt.widgets.TreeItem;
import org.eclipse.ui.handlers.IHandlerService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Reading a generated file: its title, the filter, find, and the keys and menus around it. */
class FileToolsTest {
	private static final FileRef BRIDGE = new FileRef("an-node01", "/etc/sysconfig/network-scripts/ifcfg-vbr2");
	private static final FileRef CLUSTER = new FileRef("an-node01", "/etc/cluster/cluster.conf");
	private static final String NETWORK = "org.clusterwright.ui.page.network";

	private DesignEditor editor;

	@AfterEach
	void close() {
		Workbench.closeEditors();
	}

	private void open(String project) throws Exception {
		editor = Workbench.open(Workbench.tutorial(project));
		Workbench.shownBeside(editor);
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

	private void show(FileRef file) {
		pane().select(file);
		assertEquals(Optional.of(file), pane().shown().map(GeneratedPane.Shown::ref));
	}

	private static List<String> labels() {
		return Arrays.stream(tree().getItems()).flatMap(n -> Stream.concat(Stream.of(n), Arrays.stream(n.getItems())))
				.map(TreeItem::getText).toList();
	}

	private static void run(String command) throws Exception {
		Workbench.window().getService(IHandlerService.class).executeCommand(command, null);
	}

	@Test
	void theFilterLeavesWhatHasTheWords() throws Exception {
		open("filter");
		Text filter = Workbench.find(Text.class, "generated.filter");
		filter.setText("node02 ifcfg vbr");
		assertEquals(List.of("an-node02", "ifcfg-vbr0", "ifcfg-vbr2"),
				labels().stream().map(l -> l.split(" ")[0]).toList());
		Button title = Workbench.find(Button.class, "generated.chooser");
		assertEquals("/etc/sysconfig/network-scripts/ifcfg-vbr0 on an-node02", title.getToolTipText());
		assertTrue(text().getText().contains("DEVICE=\"vbr0\""), text().getText());
		assertTrue(tree().getSelection()[0].getText().startsWith("ifcfg-vbr0"));
		filter.setText("no such words");
		assertEquals(Optional.empty(), pane().shown());
		assertEquals("", text().getText());
		filter.setText("");
		assertTrue(labels().size() > 20, labels().toString());
		assertEquals("/etc/sysconfig/network-scripts/ifcfg-vbr0 on an-node02", title.getToolTipText());
		filter.setText("hosts");
		show(CLUSTER);
		assertEquals("", filter.getText());
		escapeGoesBackAndEnterChooses(filter);
	}

	private void escapeGoesBackAndEnterChooses(Text filter) {
		for (int key : new int[] {SWT.TRAVERSE_ESCAPE, SWT.TRAVERSE_RETURN}) {
			openList();
			filter.setText("node01 ifcfg-vbr2");
			Event event = new Event();
			event.detail = key;
			filter.notifyListeners(SWT.Traverse, event);
			assertEquals(Optional.of(key == SWT.TRAVERSE_ESCAPE ? CLUSTER : BRIDGE), pane().chosen());
			assertFalse(tree().isVisible());
			assertEquals("", filter.getText());
		}
	}

	private static void openList() {
		Workbench.find(Button.class, "generated.chooser").notifyListeners(SWT.Selection, new Event());
		assertTrue(tree().isVisible());
	}

	@Test
	void keysInThePaneDoNotReachTheDesign() throws Exception {
		open("keys");
		StyledText source = editor.source().viewer().getTextWidget();
		String before = source.getText();
		source.setSelection(0, 20);
		Text filter = Workbench.find(Text.class, "generated.filter");
		openList();
		filter.setText("abc");
		filter.setFocus();
		filter.selectAll();
		Workbench.await(filter::isFocusControl, "no focus");
		Workbench.settle();
		run("org.eclipse.ui.edit.delete");
		assertEquals("", filter.getText());
		assertEquals(before, source.getText());
		findSearchesTheFile();
		run("org.clusterwright.ui.widenGenerated");
		Workbench.await(() -> pane().control().getParent().getSize().x == pane().control().getSize().x,
				"the files are not widened");
		run("org.eclipse.ui.window.activateEditor");
		assertTrue(source.isFocusControl() && pane().control().getLocation().x > 0, "F12 does not lead to the design");
		editsMenuWorksInAForm();
		assertEquals(before, source.getText());
	}

	private void findSearchesTheFile() throws Exception {
		show(CLUSTER);
		text().setFocus();
		run("org.eclipse.ui.edit.findReplace");
		Text find = Workbench.find(Text.class, "generated.find");
		assertTrue(find.isFocusControl(), "the words would go elsewhere");
		find.setText("<CLUSTERNODE ");
		Label found = Workbench.find(Label.class, "generated.found");
		assertEquals("<clusternode ", text().getSelectionText());
		for (String count : List.of("1 of 2", "2 of 2", "1 of 2")) {
			assertEquals(count, found.getText());
			run("org.eclipse.ui.edit.findNext");
		}
		show(BRIDGE);
		assertEquals("Not found", found.getText());
	}

	private void editsMenuWorksInAForm() {
		editor.setActivePage(NETWORK);
		Clicks.select("network.outline", "Networks", "ifn");
		Text gateway = Workbench.find(Text.class, "network.gateway");
		Workbench.await(() -> gateway.getText().equals("10.255.255.254"), gateway::getText);
		gateway.setFocus();
		gateway.setSelection(0);
		Menu edit = Workbench.window().getShell().getMenuBar().getItem(1).getMenu();
		edit.notifyListeners(SWT.Show, new Event());
		MenuItem all = Arrays.stream(edit.getItems())
				.filter(i -> i.getText().replace("&", "").startsWith("Select All")).findFirst().orElseThrow();
		assertTrue(all.isEnabled(), "Select All is gray");
		all.notifyListeners(SWT.Selection, new Event());
		edit.notifyListeners(SWT.Hide, new Event());
		assertEquals("10.255.255.254", gateway.getSelectionText());
	}

	@Test
	void aPlaceholderDoesNotTurnTheRestOfAnXmlFileIntoAString() {
		String xml = "<a v=\"@SECRET(pdu)@\"/>\n<b/>";
		List<String> strings = new ArrayList<>();
		NativeColouring.of(NativeSyntax.XML, xml).getAllStyleRangeIterator().forEachRemaining(r -> {
			if (Colours.of(Kind.STRING).equals(r.foreground)) {
				strings.add(xml.substring(r.start, r.start + r.length));
			}
		});
		assertEquals(List.of("\"", "\""), strings);
	}
}
