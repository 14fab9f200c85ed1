// Writes JavaScript values into the buffer, one per line, as text or as JSON. Unlike
// JSON.stringify, this refuses anything that would not come back the same, and names its path.

// Maximum size and depth of a state or message.
#define DATA_BYTES (16 * KB)
#define DATA_DEPTH 16
// The rest of the buffer is for the last line.
#define OUTPUT_END (BUFFER + BUFFER_BYTES - KB)
// Maximum size of an escaped character or a number. The writers check the limit only after each.
#define TOKEN_BYTES 32

static char *cursor;
static char *cursor_limit;
static bool is_writing_data;

// The keys that lead to the value being written.
static JSAtom data_path[DATA_DEPTH];
// Why the value at `data_path[0..problem_depth]` is refused. NULL if an exception is pending, or
// if the limit was reached.
static const char *problem;
static int problem_depth;

static bool refuse(const char *why, int depth) {
    problem = why;
    problem_depth = depth;
    return false;
}

static bool put(char c) {
    *cursor++ = c;
    return cursor <= cursor_limit;
}

static bool put_word(const char *word) {
    while (*word) *cursor++ = *word++;
    return cursor <= cursor_limit;
}

// Writes the character of `string` at `*index` as UTF-8, and moves the index to its last unit.
static void put_wide_character(JSString *string, int *index) {
    int c = string_getc(string, index);
    --*index;
    cursor += utf8_encode((uint8_t *)cursor, is_surrogate(c) ? 0xfffd : c);
}

static bool put_quoted(JSString *string) {
    put('"');
    for (int i = 0; i < string->len && cursor <= cursor_limit; i++) {
        int c = string_get(string, i);
        if (c >= 0xa0) {
            put_wide_character(string, &i);
        } else if (c < ' ' || c >= 0x7f) {
            cursor += snprintf(cursor, TOKEN_BYTES, "\\u%04x", c);
        } else {
            if (c == '"' || c == '\\') *cursor++ = '\\';
            *cursor++ = c;
        }
    }
    return put('"');
}

static bool put_json(JSContext *context, JSValueConst value, int depth);

static bool put_array(JSContext *context, JSValueConst array, int depth) {
    int64_t length;
    if (JS_GetLength(context, array, &length) || !put('[')) return false;
    for (uint32_t i = 0; i < length; i++) {
        data_path[depth] = __JS_AtomFromUInt32(i);
        if (i > 0) put(',');
        if (!put_json(context, JS_GetPropertyUint32(context, array, i), depth + 1)) return false;
    }
    return put(']');
}

// Leaves out properties that are undefined, as JSON.stringify does.
static bool put_object(JSContext *context, JSValueConst object, int depth) {
    JSPropertyEnum *keys;
    uint32_t count;
    int flags = JS_GPN_STRING_MASK | JS_GPN_ENUM_ONLY;
    if (JS_GetOwnPropertyNames(context, &keys, &count, object, flags) || !put('{')) return false;
    char *start = cursor;
    for (uint32_t i = 0; i < count; i++) {
        JSAtom key = data_path[depth] = keys[i].atom;
        JSValue value = JS_GetProperty(context, object, key);
        if (JS_IsUndefined(value)) continue;
        if (cursor > start) put(',');
        if (!put_quoted(JS_VALUE_GET_STRING(JS_AtomToString(context, key)))) return false;
        if (!put(':') || !put_json(context, value, depth + 1)) return false;
    }
    js_free(context, keys);
    return put('}');
}

static bool put_container(JSContext *context, JSValueConst value, int depth) {
    // Only watch.js can create a proxy.
    if (JS_VALUE_GET_OBJ(value)->class_id == JS_CLASS_PROXY) {
        value = JS_VALUE_GET_OBJ(value)->u.proxy_data->target;
    }
    JSObject *object = JS_VALUE_GET_OBJ(value), *prototype = object->shape->proto;
    if (depth == DATA_DEPTH) return refuse("is nested too deeply, or contains itself.", depth);
    if (object->class_id == JS_CLASS_ARRAY) return put_array(context, value, depth);
    JSObject *plain = JS_VALUE_GET_OBJ(context->class_proto[JS_CLASS_OBJECT]);
    if (object->class_id == JS_CLASS_OBJECT && (!prototype || prototype == plain)) {
        return put_object(context, value, depth);
    }
    if (object->class_id == JS_CLASS_SET || object->class_id == JS_CLASS_MAP) {
        return refuse("is a Set or Map. Use an array or an object.", depth);
    }
    if (JS_IsFunction(context, value)) return refuse("is a function, not plain data.", depth);
    return refuse("is an instance of a class, not plain data.", depth);
}

static bool put_json(JSContext *context, JSValueConst value, int depth) {
    switch (JS_VALUE_GET_NORM_TAG(value)) {
    case JS_TAG_INT:
        cursor += i32toa(cursor, JS_VALUE_GET_INT(value));
        return cursor <= cursor_limit;
    case JS_TAG_FLOAT64:
        if (!isfinite(JS_VALUE_GET_FLOAT64(value))) return refuse("is NaN or infinite.", depth);
        return put_word(JS_ToCString(context, value));
    case JS_TAG_BOOL:
        return put_word(JS_VALUE_GET_BOOL(value) ? "true" : "false");
    case JS_TAG_NULL:
        return put_word("null");
    case JS_TAG_STRING:
        return put_quoted(JS_VALUE_GET_STRING(value));
    case JS_TAG_STRING_ROPE:
        return put_json(context, JS_ToString(context, value), depth);
    case JS_TAG_OBJECT:
        return put_container(context, value, depth);
    case JS_TAG_EXCEPTION:
        return false;
    case JS_TAG_UNDEFINED:
        return refuse("is undefined.", depth);
    default:
        return refuse("is not plain data.", depth);
    }
}

static bool throw_output_too_large(JSContext *context) {
    JS_ThrowPlainError(context, "The handler's messages and state are larger than 255 KB in all.");
    return false;
}

// Throws an error such as "memory.seen is a Set or Map".
static bool throw_problem(JSContext *context, const char *name) {
    enum { KEYS_SHOWN = 5 };
    char path[200];
    char *end = stpcpy(path, name);
    for (int i = 0; i < problem_depth && i < KEYS_SHOWN; i++) {
        end += sprintf(end, ".%.25s", JS_AtomToCString(context, data_path[i]));
    }
    JS_ThrowPlainError(context, "%s %s", path, problem);
    return false;
}

// Writes `value` as a line of JSON, or throws and returns false. `name` starts an error's path.
static bool write_data(JSContext *context, JSValueConst value, const char *name) {
    bool is_nearly_full = cursor + DATA_BYTES > OUTPUT_END;
    cursor_limit = is_nearly_full ? OUTPUT_END : cursor + DATA_BYTES;
    problem = NULL;
    is_writing_data = true;
    bool ok = put_json(context, value, 0);
    is_writing_data = false;
    if (ok) {
        *cursor++ = '\n';
        return true;
    }
    if (cursor > cursor_limit) {
        if (is_nearly_full) return throw_output_too_large(context);
        refuse("is larger than 16 KB.", 0);
    }
    return problem && throw_problem(context, name);
}

// Writes a string or number as a line, with spaces in place of control characters. Throws and
// returns false if the buffer is full.
static bool write_text(JSContext *context, JSValueConst value) {
    if (JS_VALUE_GET_TAG(value) == JS_TAG_INT) {
        cursor += i32toa(cursor, JS_VALUE_GET_INT(value));
    } else {
        JSValue text = JS_ToString(context, value);
        if (JS_IsException(text)) return false;
        JSString *string = JS_VALUE_GET_STRING(text);
        for (int i = 0; i < string->len && cursor <= OUTPUT_END; i++) {
            int c = string_get(string, i);
            if (c >= 0xa0) {
                put_wide_character(string, &i);
            } else {
                *cursor++ = c < ' ' || c >= 0x7f ? ' ' : c;
            }
        }
    }
    *cursor++ = '\n';
    return cursor <= OUTPUT_END || throw_output_too_large(context);
}
