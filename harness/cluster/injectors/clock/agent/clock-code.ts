import { machineCode } from '#simulator/tracer/vdso';

/** The offsets in the patch. Its first two words are data, then come `clockCode` and an entry for each timed wait. */
export const layout = {
  /** What is added to the wall clock, in nanoseconds. */
  offset: 0x00,
  /** The address of the note. The note has two 32-bit times in milliseconds: the last one returned, and the true one at that call. */
  note: 0x08,
  code: 0x10,
  functions: { __vdso_time: 0x10, __vdso_gettimeofday: 0x2b, __vdso_clock_gettime: 0x55 },
  wait: 0xbf,
  waitEntries: 0x1a0,
} as const;

export const waitEntryBytes = 16;

/** Follows each deadline that the patch has converted to the true clock. */
export const deadlineMark = 'move';

/** In the form of `machineCode`. `[rel 0]` is `layout.offset`, and `[rel 8]` is `layout.note`. */
export const listing = `
  ; time(result)
  010  57              ; push rdi
  011  4883ec10        ; sub rsp,0x10
  015  31ff            ; xor edi,edi
  017  4889e6          ; mov rsi,rsp
  01a  e836000000      ; call 55
  01f  58              ; pop rax
  020  5a              ; pop rdx
  021  5f              ; pop rdi
  022  4885ff          ; test rdi,rdi
  025  7403            ; je 2a
  027  488907          ; mov [rdi],rax
  02a  c3              ; ret
  ; gettimeofday(result, zone)
  02b  4885f6          ; test rsi,rsi
  02e  7405            ; je 35
  030  6a60            ; push 0x60
  032  58              ; pop rax
  033  0f05            ; syscall
  035  4885ff          ; test rdi,rdi
  038  7418            ; je 52
  03a  4889fe          ; mov rsi,rdi
  03d  31ff            ; xor edi,edi
  03f  e811000000      ; call 55
  044  8b4608          ; mov eax,dword [rsi+0x8]
  047  99              ; cdq
  048  b9e8030000      ; mov ecx,1000
  04d  f7f1            ; div ecx
  04f  894608          ; mov dword [rsi+0x8],eax
  052  31c0            ; xor eax,eax
  054  c3              ; ret
  ; clock_gettime(clock, result): the system call; only the wall clocks 0, 5, 8 and 11 go on
  055  b8e4000000      ; mov eax,0xe4
  05a  0f05            ; syscall
  05c  85c0            ; test eax,eax
  05e  755e            ; jne be
  060  83ff0b          ; cmp edi,0xb
  063  7759            ; ja be
  065  b921090000      ; mov ecx,0x921
  06a  0fa3f9          ; bt ecx,edi
  06d  734f            ; jae be
  ; Add the offset.
  06f  b900ca9a3b      ; mov ecx,1000000000
  074  488b06          ; mov rax,[rsi]
  077  48f7e1          ; mul rcx
  07a  48034608        ; add rax,[rsi+0x8]
  07e  4989c1          ; mov r9,rax
  081  48030578ffffff  ; add rax,[rel 0]
  088  4989c0          ; mov r8,rax
  08b  48f7f1          ; div rcx
  08e  488906          ; mov [rsi],rax
  091  48895608        ; mov [rsi+0x8],rdx
  ; Write the note.
  095  b940420f00      ; mov ecx,1000000
  09a  4990            ; xchg r8,rax
  09c  31d2            ; xor edx,edx
  09e  48f7f1          ; div rcx
  0a1  4189c0          ; mov r8d,eax
  0a4  4991            ; xchg r9,rax
  0a6  31d2            ; xor edx,edx
  0a8  48f7f1          ; div rcx
  0ab  48c1e020        ; shl rax,0x20
  0af  4c09c0          ; or rax,r8
  0b2  488b0d4fffffff  ; mov rcx,[rel 8]
  0b9  488901          ; mov [rcx],rax
  0bc  31c0            ; xor eax,eax
  0be  c3              ; ret
  ; A timed wait. The return address points into its entry. Only deadlines from 2001 to 2069 are on the wall clock.
  0bf  415b            ; pop r11
  0c1  51              ; push rcx
  0c2  52              ; push rdx
  0c3  56              ; push rsi
  0c4  57              ; push rdi
  0c5  410fb603        ; movzx eax,byte [r11]
  0c9  488b04c4        ; mov rax,[rsp+rax*8]
  0cd  4885c0          ; test rax,rax
  0d0  7418            ; je ea
  0d2  41b800ca9a3b    ; mov r8d,1000000000
  0d8  4c394008        ; cmp [rax+0x8],r8
  0dc  730c            ; jae ea
  0de  488b00          ; mov rax,[rax]
  0e1  4c29c0          ; sub rax,r8
  0e4  48c1e81f        ; shr rax,0x1f
  0e8  7408            ; je f2
  0ea  4883c420        ; add rsp,0x20
  0ee  41ff6303        ; jmp [r11+0x3]
  ; The frame: 0 true deadline, 16 mark, 24 whether the wait is a slice, 32 entry, 40 arguments
  0f2  4153            ; push r11
  0f4  4883ec20        ; sub rsp,0x20
  ; r8 is the end of a slice: one second from now.
  0f8  31ff            ; xor edi,edi
  0fa  4889e6          ; mov rsi,rsp
  0fd  b8e4000000      ; mov eax,0xe4
  102  0f05            ; syscall
  104  b900ca9a3b      ; mov ecx,1000000000
  109  4c8b06          ; mov r8,[rsi]
  10c  49ffc0          ; inc r8
  10f  4c0fafc1        ; imul r8,rcx
  113  4c034608        ; add r8,[rsi+0x8]
  ; Subtract the offset from the deadline.
  117  4c8b5e20        ; mov r11,[rsi+0x20]
  11b  410fb603        ; movzx eax,byte [r11]
  11f  4c8d4cc628      ; lea r9,[rsi+rax*8+0x28]
  124  4d8b11          ; mov r10,[r9]
  127  498b02          ; mov rax,[r10]
  12a  48f7e1          ; mul rcx
  12d  49034208        ; add rax,[r10+0x8]
  131  488b3dc8feffff  ; mov rdi,[rel 0]
  138  4829f8          ; sub rax,rdi
  13b  885618          ; mov byte [rsi+0x18],dl
  ; A clock that is behind may be corrected during the wait, so wait in slices.
  13e  4885ff          ; test rdi,rdi
  141  790a            ; jns 14d
  143  4c39c0          ; cmp rax,r8
  146  7e05            ; jle 14d
  148  4990            ; xchg r8,rax
  14a  fe4618          ; inc byte [rsi+0x18]
  14d  48f7f1          ; div rcx
  150  488906          ; mov [rsi],rax
  153  48895608        ; mov [rsi+0x8],rdx
  157  c746106d6f7665  ; mov dword [rsi+0x10],0x65766f6d
  ; Call the function with the true deadline.
  15e  498931          ; mov [r9],rsi
  161  488b7e28        ; mov rdi,[rsi+0x28]
  165  488b5638        ; mov rdx,[rsi+0x38]
  169  488b4e40        ; mov rcx,[rsi+0x40]
  16d  488b7630        ; mov rsi,[rsi+0x30]
  171  4d8911          ; mov [r9],r10
  174  41ff5303        ; call [r11+0x3]
  ; After a slice, wait again or report a spurious wake-up.
  178  4c8b5c2420      ; mov r11,[rsp+0x20]
  17d  807c241800      ; cmp byte [rsp+0x18],0x0
  182  7413            ; je 197
  184  413a4301        ; cmp al,byte [r11+0x1]
  188  750d            ; jne 197
  18a  41807b0200      ; cmp byte [r11+0x2],0x0
  18f  0f8463ffffff    ; je f8
  195  31c0            ; xor eax,eax
  197  4883c448        ; add rsp,0x48
  19b  c3              ; ret
`;

/** The replacement of the vDSO's time functions, and the wrapper of glibc's timed waits. */
export const clockCode: Buffer = machineCode(listing);
