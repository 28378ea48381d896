package org.clusterwright.core.diagram;

import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Shape.LinkKind;
import org.clusterwright.core.diagram.Shape.Mark;

/** The colours of diagrams, as 0xRRGGBB, for a light and a dark ground. All renderers ask here. */
public enum Palette {
	LIGHT(0xFFFFFF, 0x1F2933, 0x52606D), DARK(0x1E2227, 0xE4E7EB, 0x9AA5B1);

	/** How a kind of box looks. */
	public record Paint(int fill, int edge, int text) {
	}

	private final int ground;
	private final int text;
	private final int faint;

	Palette(int ground, int text, int faint) {
		this.ground = ground;
		this.text = text;
		this.faint = faint;
	}

	public int ground() {
		return ground;
	}

	public int text() {
		return text;
	}

	public int faint() {
		return faint;
	}

	/** How a box looks with its mark: dotted ones are faint, single points of failure have a red edge. */
	public Paint box(Box box) {
		Paint paint = box(box.kind());
		if (box.isDotted() && !box.isTag()) {
			return new Paint(mix(paint.fill(), ground, 40), mix(paint.edge(), ground, 60), faint);
		}
		if (box.kind() == Kind.NOTE && box.mark() == Mark.SINGLE_POINT) {
			return new Paint(paint.fill(), paint.edge(), alarm());
		}
		return box.mark() == Mark.SINGLE_POINT ? new Paint(paint.fill(), alarm(), paint.text()) : paint;
	}

	/** How a box looks while its real state is known. Frames of nodes are too large to be filled: they have a strong edge. */
	public Paint box(Box box, Look.Tone tone) {
		Paint paint = box(box.kind());
		boolean frame = box.kind() == Kind.NODE;
		return switch (tone) {
			case PLAIN, FILLING -> paint;
			case ACTIVE -> frame ? new Paint(paint.fill(), good(), paint.text()) : new Paint(good(), good(), ground);
			case FAINT -> new Paint(mix(paint.fill(), ground, 40), mix(paint.edge(), ground, 60), faint);
			case TROUBLED -> frame ? new Paint(paint.fill(), caution(), paint.text()) : new Paint(caution(), caution(), ground);
			case DOWN -> frame ? new Paint(mix(alarm(), ground, this == LIGHT ? 10 : 18), alarm(), paint.text()) : new Paint(alarm(), alarm(), ground);
		};
	}

	/** For what is as it should be. */
	public int good() {
		return this == LIGHT ? 0x2F855A : 0x68D391;
	}

	/** For what works, but not as it should. */
	public int caution() {
		return this == LIGHT ? 0xB45309 : 0xF6AD55;
	}

	private Paint box(Kind kind) {
		return switch (kind) {
			case NODE, FRAME -> this == LIGHT ? new Paint(0xF7F9FB, 0xB8C4CE, text) : new Paint(0x262B31, 0x4A5560, text);
			case STACK -> new Paint(ground, this == LIGHT ? 0xC3CDD6 : 0x4A5560, text);
			case TITLE, NOTE, LINE_LABEL -> new Paint(ground, ground, text);
			case DISK, DEVICE -> tone(0x64748B);
			case PARTITION -> tone(0x8A7A5C);
			case MOUNT, SWAP, FILE_SYSTEM -> tone(0x2F855A);
			case FREE -> new Paint(ground, faint, faint);
			case DRBD -> tone(0x0F766E);
			case BOND, PORT, NIC -> tone(0x2B6CB0);
			case NETWORK, ADDRESS, SUBNET -> tone(0x0E7490);
			case QUORUM_DEVICE, LVM, PHYSICAL_VOLUME, VOLUME_GROUP, VOLUME, EXTENTS -> tone(0x6B46C1);
			case GUEST, FLOATING_ADDRESS -> tone(0xB83280);
			case RESOURCE -> new Paint(ground, faint, text);
			case GROUP -> tone(0x64748B);
			case CLONE -> tone(0x6B46C1);
			case PROMOTABLE -> tone(0x0F766E);
			case ORDER -> tone(0x2B6CB0);
			case COLOCATION -> tone(0x2F855A);
			case SEPARATION, LOOP -> tone(0xC53030);
			case LOCATION -> tone(0xB7791F);
			case SWITCH -> tone(0x4D7C0F);
			case PLUG -> new Paint(ground, faint, text);
			case BMC, PDU, PSU -> tone(0xB7791F);
		};
	}

	/** For single points of failure. */
	public int alarm() {
		return this == LIGHT ? 0xC53030 : 0xFC8181;
	}

	public int selection() {
		return this == LIGHT ? 0x0B63D6 : 0xFFD166;
	}

	/** For the path from the selection to the disks. The dark selection color is too close to that of a warning. */
	public int path() {
		return this == LIGHT ? selection() : 0x4DB8FF;
	}

	public int line(LinkKind kind) {
		return switch (kind) {
			case PART -> this == LIGHT ? 0x9AA5B1 : 0x616E7C;
			case REPLICATION, BACKING -> this == LIGHT ? 0x0F766E : 0x4FD1C5;
			case CABLE -> this == LIGHT ? 0x2B6CB0 : 0x63B3ED;
			case STANDBY_CABLE -> this == LIGHT ? 0x90B4D9 : 0x4A6F94;
			case POWER -> this == LIGHT ? 0xB7791F : 0xECC94B;
			case MANDATORY, OPTIONAL -> faint;
			case APART -> alarm();
			case FENCE -> this == LIGHT ? 0x9B2C9B : 0xD6A0E8;
		};
	}

	/** A pale ground with a strong edge of one colour. */
	private Paint tone(int colour) {
		return this == LIGHT ? new Paint(mix(colour, 0xFFFFFF, 11), mix(colour, 0xFFFFFF, 78), mix(colour, 0x000000, 55)) : new Paint(mix(colour, ground, 30), mix(colour, 0xFFFFFF, 70), mix(colour, 0xFFFFFF, 30));
	}

	/** So many percent of one colour in another. */
	private static int mix(int colour, int other, int percent) {
		int mixed = 0;
		for (int shift = 0; shift <= 16; shift += 8) {
			int part = ((colour >> shift & 0xFF) * percent + (other >> shift & 0xFF) * (100 - percent)) / 100;
			mixed |= part << shift;
		}
		return mixed;
	}
}
