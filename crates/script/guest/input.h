// Reads the JSON input of a call. Nearly all of it is small integers and plain ASCII strings, which
// this reads several times as fast as JS_ParseJSON. Any other input is left to JS_ParseJSON.

// Small enough for an int.
#define DIGITS_MAX 9
// Deeper than any state or message.
#define INPUT_DEPTH 32

// The input ends with a zero byte, which no reader consumes.
static const char *unread;

static bool take(char c) {
    if (*unread != c) return false;
    unread++;
    return true;
}

static bool take_word(const char *word) {
    while (*word && take(*word)) word++;
    return !*word;
}

// Consumes a string without escapes whose opening quote has been read. Returns its length, or -1.
static int take_plain_text(void) {
    const signed char *start = (const signed char *)unread, *end = start;
    while (*end >= ' ' && *end != '"' && *end != '\\') end++;
    unread = (const char *)end;
    return take('"') ? end - start : -1;
}

// The readers return JS_UNDEFINED for input that they do not handle. They free nothing then,
// because the next restored image does.
static JSValue read_value(JSContext *context, int depth);

// A fraction or an exponent stays unread, and the caller stops at it.
static JSValue read_integer(void) {
    bool is_negative = take('-');
    const char *start = unread;
    int value = 0;
    while (is_digit(*unread) && unread - start < DIGITS_MAX) value = value * 10 + *unread++ - '0';
    if (unread == start || (*start == '0' && (is_negative || unread > start + 1))) {
        return JS_UNDEFINED;
    }
    return js_int32(is_negative ? -value : value);
}

static JSValue read_array(JSContext *context, int depth) {
    JSValue array = JS_NewArray(context);
    if (take(']')) return array;
    do {
        JSValue item = read_value(context, depth + 1);
        if (JS_IsUndefined(item)) return item;
        add_fast_array_element(context, JS_VALUE_GET_OBJ(array), item, JS_PROP_C_W_E);
    } while (take(','));
    return take(']') ? array : JS_UNDEFINED;
}

static JSValue read_object(JSContext *context, int depth) {
    JSValue object = JS_NewObject(context);
    if (take('}')) return object;
    do {
        const char *name = unread + 1;
        int length = take('"') ? take_plain_text() : -1;
        if (length < 0 || !take(':')) return JS_UNDEFINED;
        JSValue value = read_value(context, depth + 1);
        if (JS_IsUndefined(value)) return value;
        JSAtom key = JS_NewAtomLen(context, name, length);
        JSObject *owner = JS_VALUE_GET_OBJ(object);
        if (find_own_property1(owner, key)) return JS_UNDEFINED;
        add_property(context, owner, key, JS_PROP_C_W_E)->u.value = value;
    } while (take(','));
    return take('}') ? object : JS_UNDEFINED;
}

static JSValue read_value(JSContext *context, int depth) {
    if (depth == INPUT_DEPTH) return JS_UNDEFINED;
    switch (*unread) {
    case '"': {
        const char *text = ++unread;
        int length = take_plain_text();
        return length < 0 ? JS_UNDEFINED : js_new_string8_len(context, text, length);
    }
    case '[':
        unread++;
        return read_array(context, depth);
    case '{':
        unread++;
        return read_object(context, depth);
    case 'n':
        return take_word("null") ? JS_NULL : JS_UNDEFINED;
    case 't':
        return take_word("true") ? JS_TRUE : JS_UNDEFINED;
    case 'f':
        return take_word("false") ? JS_FALSE : JS_UNDEFINED;
    default:
        return read_integer();
    }
}

// Parses the first `length` bytes of the buffer, or throws.
static JSValue read_input(JSContext *context, int length) {
    unread = BUFFER;
    JSValue input = read_value(context, 0);
    if (!JS_IsUndefined(input) && unread == BUFFER + length) return input;
    return JS_ParseJSON(context, BUFFER, length, "input");
}
