// The native functions that only a watched program has. source.js documents them. They let
// watch.js and advice.js see what JavaScript hides: the place of the running code, and closures.

static bool is_call(int opcode) {
    return (opcode >= OP_call0 && opcode <= OP_call3) || opcode == OP_call ||
           opcode == OP_tail_call || opcode == OP_call_method || opcode == OP_tail_call_method ||
           opcode == OP_call_constructor || opcode == OP_apply;
}

// QuickJS gives a call the position of the last variable before its end, so calls can share one.
// Returns the number of calls with the same position before the instruction at `offset`, or -1 if
// that instruction is no call.
static int calls_before(JSFunctionBytecode *code, uint32_t offset) {
    int column, line = find_line_num(context, code, offset, &column), count = 0;
    for (uint32_t at = 0, size;; at += size) {
        int opcode = code->byte_code_buf[at], other;
        size = short_opcode_info(opcode).size;
        if (at + size > offset) return is_call(opcode) ? count : -1;
        if (!is_call(opcode)) continue;
        count += find_line_num(context, code, at, &other) == line && other == column;
    }
}

NATIVE(native_place) {
    bool is_direct = true;
    JSStackFrame *frame = runtime->current_stack_frame->prev_frame;
    for (; frame; frame = frame->prev_frame) {
        JSFunctionBytecode *code = program_code(frame->cur_func);
        if (!JS_GetFunctionBytecode(frame->cur_func)) is_direct = false;
        if (!code) continue;
        uint32_t offset = frame->cur_pc - code->byte_code_buf - 1;
        bool has_begun = offset < code->byte_code_len;
        int column = 1, line = code->line_num;
        if (has_begun) line = find_line_num(context, code, offset, &column);
        int calls = has_begun && JS_ToBool(context, values[0]) ? calls_before(code, offset) : -1;
        JSValue place[] = {js_int32(line), js_bool(is_direct), js_int32(column), js_int32(calls)};
        return JS_NewArrayFrom(context, countof(place), place);
    }
    return JS_NewArray(context);
}

static void add_slot(JSValue slots, JSAtom name, JSValueConst value) {
    if (JS_IsUninitialized(value)) return;
    JSValue slot[] = {JS_AtomToString(context, name), js_dup(value)};
    JSValue pair = JS_NewArrayFrom(context, countof(slot), slot);
    add_fast_array_element(context, JS_VALUE_GET_OBJ(slots), pair, JS_PROP_C_W_E);
}

NATIVE(native_hidden_slots) {
    JSObject *object = JS_VALUE_GET_OBJ(values[0]);
    JSFunctionBytecode *code = program_code(values[0]);
    if (!code && JS_IsFunction(context, values[0])) return JS_NULL;
    JSValue slots = JS_NewArray(context);
    for (int i = 0; code && i < code->closure_var_count; i++) {
        JSVarRef *variable = object->u.func.var_refs[i];
        if (variable) add_slot(slots, code->closure_var[i].var_name, *variable->pvalue);
    }
    JSPropertyEnum *names;
    uint32_t name_count;
    JS_GetOwnPropertyNames(context, &names, &name_count, values[0], JS_GPN_PRIVATE_MASK);
    for (uint32_t i = 0; i < name_count; i++) {
        JSProperty *field;
        if (find_own_property(&field, object, names[i].atom)) {
            add_slot(slots, names[i].atom, field->u.value);
        }
    }
    return slots;
}

static const JSCFunctionListEntry DIAGNOSIS_NATIVES[] = {
    JS_CFUNC_DEF("write", 0, native_write),
    JS_CFUNC_DEF("linesOf", 1, native_lines_of),
    JS_CFUNC_DEF("place", 1, native_place),
    JS_CFUNC_DEF("hiddenSlots", 1, native_hidden_slots),
};
