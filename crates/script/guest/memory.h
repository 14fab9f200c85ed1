// The layout of the engine's memory, its allocator, and the saved images.
//
//   stack | constants | variables | heap | buffer | images
//
// An image is a copy of the variables and of the used part of the heap.

#define KB 1024
#define MB (1024 * KB)

#define HEAP_END ((char *)(6 * MB))
// Holds the input of an operation, and then its output.
#define BUFFER HEAP_END
#define BUFFER_BYTES (256 * KB)
// One image for each node, and one from before any program ran. The same follows for a watched
// program, from this index on. src/runtime.rs has it too.
#define BASE_IMAGE 9
#define WATCHED_IMAGES 10
#define IMAGE_BYTES (1 * MB)

typedef struct {
    uint32_t length;
    char bytes[IMAGE_BYTES];
} Image;

// xtask/src/engine.rs makes the memory large enough for these.
#define IMAGES ((Image *)(BUFFER + BUFFER_BYTES))

// A block is preceded by its size. Freed blocks up to this size are reused. A larger one is only
// reclaimed if it is the last.
#define SMALL_BLOCK_BYTES 512
#define ALIGNMENT 8

extern char __heap_base;
static char *heap_top;
static void *free_lists[SMALL_BLOCK_BYTES / ALIGNMENT + 1];
static bool is_out_of_memory;

// Traps, because the program could catch an exception and try again.
static _Noreturn void run_out_of_memory(void) {
    is_out_of_memory = true;
    __builtin_trap();
}

static size_t align(size_t size) { return (size + ALIGNMENT - 1) & -ALIGNMENT; }

static void start_heap(void) {
    heap_top = (char *)align((size_t)&__heap_base);
    memset(free_lists, 0, sizeof free_lists);
}

static size_t block_size(const void *block) { return block ? ((size_t *)block)[-1] : 0; }

static void *allocate(void *_opaque, size_t size) {
    if (size > (size_t)HEAP_END) run_out_of_memory();
    size = size ? align(size) : ALIGNMENT;
    void **reused = size <= SMALL_BLOCK_BYTES ? free_lists[size / ALIGNMENT] : NULL;
    if (reused) {
        free_lists[size / ALIGNMENT] = *reused;
        return reused;
    }
    char *block = heap_top + ALIGNMENT;
    if (block + size > HEAP_END) run_out_of_memory();
    ((size_t *)block)[-1] = size;
    heap_top = block + size;
    return block;
}

static void release(void *_opaque, void *block) {
    if (!block) return;
    size_t size = block_size(block);
    if ((char *)block + size == heap_top) {
        heap_top = (char *)block - ALIGNMENT;
    } else if (size <= SMALL_BLOCK_BYTES) {
        *(void **)block = free_lists[size / ALIGNMENT];
        free_lists[size / ALIGNMENT] = block;
    }
}

static void *allocate_zeroed(void *opaque, size_t count, size_t size) {
    if (__builtin_mul_overflow(count, size, &size)) run_out_of_memory();
    return memset(allocate(opaque, size), 0, size);
}

static void *reallocate(void *opaque, void *block, size_t size) {
    size_t old_size = block_size(block);
    if (block && size <= old_size) return block;
    void *larger = allocate(opaque, size);
    if (block) memcpy(larger, block, old_size);
    release(opaque, block);
    return larger;
}

static const JSMallocFunctions ALLOCATOR = {
    allocate_zeroed, allocate, release, reallocate, block_size,
};

static void save_image(int index) {
    size_t length = heap_top - (char *)&first_writable;
    if (length > IMAGE_BYTES) run_out_of_memory();
    IMAGES[index].length = length;
    memcpy(IMAGES[index].bytes, &first_writable, length);
}

static void restore_image(int index) {
    memcpy(&first_writable, IMAGES[index].bytes, IMAGES[index].length);
    // The compiler cannot see that this has changed every variable.
    __asm__ volatile("" ::: "memory");
}
