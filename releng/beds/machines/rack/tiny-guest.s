# An operating system of one sector, small enough to run in a virtual machine that is itself emulated.
# Started from a CD, it copies itself to the first disk and switches off. Started from the disk, it counts its boots and
# its seconds in the second sector, until its power button is pressed.
        .code16
        .set BOOTS, 0x7e00
        .set SECONDS, 0x7e04
        # For each boot, the seconds that it has found.
        .set FOUND, 0x7e08
        .set FIRST_DISK, 0x80
        .set READ_SECTOR, 0x0201
        .set WRITE_SECTOR, 0x0301
        # ACPI's registers, where SeaBIOS puts them under QEMU.
        .set PM1_STATUS, 0x600
        .set PM1_ENABLE, 0x602
        .set PM1_CONTROL, 0x604
        .set POWER_BUTTON, 0x0100
        .set SWITCH_OFF, 0x2000

        .globl _start
_start: xor %ax, %ax
        mov %ax, %ds
        mov %ax, %es
        mov %ax, %ss
        mov $_start, %sp
        ljmp $0, $main
main:   sti
        cmp $FIRST_DISK, %dl
        je run
        mov $WRITE_SECTOR, %ax
        mov $_start, %bx
        mov $1, %cx
        call disk
off:    mov $PM1_CONTROL, %dx
        mov $SWITCH_OFF, %ax
        out %ax, %dx
        hlt
        jmp off

run:    mov $PM1_ENABLE, %dx
        mov $POWER_BUTTON, %ax
        out %ax, %dx
        mov $READ_SECTOR, %ax
        call counters
        mov BOOTS, %bx
        shl $2, %bx
        mov SECONDS, %eax
        mov %eax, FOUND(%bx)
        incl BOOTS
second: incl SECONDS
        mov $WRITE_SECTOR, %ax
        call counters
        # Counting on means that the write was acknowledged.
        sbbl $0, SECONDS
        # The BIOS timer ticks 18 times a second.
        mov $18, %cx
tick:   hlt
        loop tick
        mov $PM1_STATUS, %dx
        in %dx, %ax
        test $POWER_BUTTON, %ax
        jz second
        jmp off

counters:
        mov $BOOTS, %bx
        mov $2, %cx
# AX says whether to read or write, BX where in memory, and CX which sector, counted from 1.
disk:   mov $FIRST_DISK, %dx
        int $0x13
        ret

        .org 510
        .word 0xaa55
