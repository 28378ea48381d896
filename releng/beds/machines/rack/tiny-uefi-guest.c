/*
 * tiny-guest.s for UEFI. It counts in the second sector of its disk in the same way. Every few seconds it also writes
 * the count to a UEFI variable and into its TPM. In the third sector it reports how often either has held another
 * count than the last that was written, also after a boot.
 */
#include <efi.h>

#define PERIOD 10
#define IMAGE_BYTES (1 << 20)
/* ACPI's registers, where OVMF puts them under QEMU. */
#define PM1_STATUS 0x600
#define PM1_ENABLE 0x602
#define POWER_BUTTON 0x0100

#define BYTES4(n) (UINT8) ((n) >> 24), (UINT8) ((n) >> 16), (UINT8) ((n) >> 8), (UINT8) (n)
#define NV_INDEX BYTES4(0x01500001)
#define OWNER BYTES4(0x40000001)
#define EMPTY_PASSWORD BYTES4(9), BYTES4(0x40000009), 0, 0, 0, 0, 0
/* The length is filled in when the command is sent. */
#define COMMAND(code) 0x80, 0x02, BYTES4(0), BYTES4(code), OWNER

typedef struct Tcg2 {
    void *unused[3];
    EFI_STATUS (EFIAPI *submit)(struct Tcg2 *, UINT32, UINT8 *, UINT32, UINT8 *);
} Tcg2;

static EFI_GUID block_io = BLOCK_IO_PROTOCOL;
static EFI_GUID loaded_image = LOADED_IMAGE_PROTOCOL;
static EFI_GUID tcg2 = {0x607f766c, 0x7455, 0x42be, {0x93, 0x0b, 0xe4, 0xd7, 0x6d, 0xb2, 0x72, 0x0f}};
static EFI_GUID vendor = {0x6b636172, 0x7567, 0x7365, {0x74, 0, 0, 0, 0, 0, 0, 1}};
static EFI_BOOT_SERVICES *boot;
static EFI_RUNTIME_SERVICES *runtime;

static struct __attribute__((aligned(4096))) {
    UINT32 boots, seconds, found[126];
    UINT32 written, checks, wrong_variables, wrong_tpms, unused[124];
} counters;
static UINT8 answer[64];

static BOOLEAN ask_tpm(UINT8 *command, UINT8 length)
{
    Tcg2 *tpm;
    command[5] = length;
    return boot->LocateProtocol(&tcg2, NULL, (void **) &tpm) == EFI_SUCCESS
        && tpm->submit(tpm, length, command, sizeof answer, answer) == EFI_SUCCESS && !answer[8] && !answer[9];
}

static void write_state(UINT32 count)
{
    UINT8 define[] = {COMMAND(0x12a), EMPTY_PASSWORD, 0, 0, 0, 14, NV_INDEX, 0, 0x0b, BYTES4(0x20002), 0, 0, 0, 4};
    UINT8 write[] = {COMMAND(0x137), NV_INDEX, EMPTY_PASSWORD, 0, 4, BYTES4(count), 0, 0};
    if (!ask_tpm(write, sizeof write)) {
        ask_tpm(define, sizeof define);
        ask_tpm(write, sizeof write);
    }
    runtime->SetVariable(L"Count", &vendor, EFI_VARIABLE_NON_VOLATILE | EFI_VARIABLE_BOOTSERVICE_ACCESS, 4, &count);
}

/* A node that hangs may take the newest count with it, or the disk's note of that. */
static BOOLEAN is_recent(UINT32 count, BOOLEAN has_booted)
{
    return count == counters.written
        || (has_booted && count && count <= counters.seconds && count + 2 * PERIOD >= counters.seconds);
}

static void check_state(BOOLEAN has_booted)
{
    UINT8 read[] = {COMMAND(0x14e), NV_INDEX, EMPTY_PASSWORD, 0, 4, 0, 0};
    UINT32 count = 0;
    UINTN size = 4;
    runtime->GetVariable(L"Count", &vendor, NULL, &size, &count);
    counters.wrong_variables += !is_recent(count, has_booted);
    count = ask_tpm(read, sizeof read) ? answer[16] << 24 | answer[17] << 16 | answer[18] << 8 | answer[19] : 0;
    counters.wrong_tpms += !is_recent(count, has_booted);
    counters.checks++;
}

static BOOLEAN is_button_pressed(void)
{
    UINT16 status;
    __asm__ volatile("inw %1, %0" : "=a"(status) : "d"((UINT16) PM1_STATUS));
    return (status & POWER_BUTTON) != 0;
}

static void run(EFI_BLOCK_IO *disk)
{
    EFI_EVENT timer;
    UINTN which;
    BOOLEAN has_booted = TRUE;
    __asm__ volatile("outw %0, %1" : : "a"((UINT16) POWER_BUTTON), "d"((UINT16) PM1_ENABLE));
    boot->CreateEvent(EVT_TIMER, 0, NULL, NULL, &timer);
    boot->SetTimer(timer, TimerPeriodic, 10 * 1000 * 1000);
    disk->ReadBlocks(disk, disk->Media->MediaId, 1, sizeof counters, &counters);
    counters.found[counters.boots++] = counters.seconds;
    do {
        counters.seconds++;
        if (has_booted || counters.seconds >= counters.written + PERIOD) {
            if (counters.written)
                check_state(has_booted);
            write_state(counters.seconds);
            counters.written = counters.seconds;
            has_booted = FALSE;
        }
        /* Counting on means that the write was acknowledged. */
        if (disk->WriteBlocks(disk, disk->Media->MediaId, 1, sizeof counters, &counters) != EFI_SUCCESS)
            counters.seconds--;
        boot->WaitForEvent(1, &timer, &which);
    } while (!is_button_pressed());
}

static void install(EFI_BLOCK_IO *cd)
{
    EFI_HANDLE *handles;
    UINTN count;
    void *image;
    boot->AllocatePool(EfiLoaderData, IMAGE_BYTES, &image);
    cd->ReadBlocks(cd, cd->Media->MediaId, 0, IMAGE_BYTES, image);
    boot->LocateHandleBuffer(ByProtocol, &block_io, NULL, &count, &handles);
    for (UINTN i = 0; i < count; i++) {
        EFI_BLOCK_IO *disk;
        boot->HandleProtocol(handles[i], &block_io, (void **) &disk);
        if (!disk->Media->RemovableMedia && !disk->Media->LogicalPartition) {
            disk->WriteBlocks(disk, disk->Media->MediaId, 0, IMAGE_BYTES, image);
            return;
        }
    }
}

EFI_STATUS efi_main(EFI_HANDLE self, EFI_SYSTEM_TABLE *system)
{
    EFI_LOADED_IMAGE *loaded;
    EFI_BLOCK_IO *device;
    boot = system->BootServices;
    runtime = system->RuntimeServices;
    boot->SetWatchdogTimer(0, 0, 0, NULL);
    boot->HandleProtocol(self, &loaded_image, (void **) &loaded);
    boot->HandleProtocol(loaded->DeviceHandle, &block_io, (void **) &device);
    if (device->Media->RemovableMedia)
        install(device);
    else
        run(device);
    runtime->ResetSystem(EfiResetShutdown, EFI_SUCCESS, 0, NULL);
    return EFI_SUCCESS;
}
