# Errors
sql.unknown_table: { en: "%{message}. The table is %{table}. CREATE TABLE starts a run with another.", zh: "%{message}. 当前的表是 %{table}。用 CREATE TABLE 可以换一张表重新开始。" }
sql.unknown_column: { en: "%{message}. The table is %{table}.", zh: "%{message}. 当前的表是 %{table}。" }
sql.syntax: { en: "%{message}. If your server accepts the statement, it has syntax that is not supported here.", zh: "%{message}. 如果你的数据库接受这条语句，说明这里不支持其中的语法。" }
sql.unsupported: { en: "“%{sql}” is not simulated. Without it, the script may give another result than it does on your server.", zh: "不能模拟“%{sql}”。去掉它之后，脚本的结果可能与你的数据库不同。" }
sql.side_by_side: { en: "Sessions side by side and tables of results cannot be read. Write one statement below the other, each with a mark such as “T1:”.", zh: "无法读取并排书写的会话或结果表格。请把语句按先后逐行写出，并加上“T1:”这样的标记。" }
sql.client_prompt: { en: "“%{sql}” is a client's prompt. Remove the prompts and the output, and mark the sessions, as in “T1:”.", zh: "“%{sql}”是客户端的提示符。请去掉提示符和输出，并用“T1:”这样的标记标明会话。" }
sql.no_autocommit: { en: "PostgreSQL refuses “%{sql}”, since it has no such parameter. Use BEGIN, or choose MySQL.", zh: "PostgreSQL 没有这个参数，会拒绝“%{sql}”。请使用 BEGIN，或改选 MySQL。" }
sql.unsupported_statement: { en: "“%{sql}” is not supported. Use CREATE TABLE, BEGIN, SET TRANSACTION, SELECT, INSERT, UPDATE, DELETE, COMMIT or ROLLBACK.", zh: "不支持“%{sql}”。请使用 CREATE TABLE、BEGIN、SET TRANSACTION、SELECT、INSERT、UPDATE、DELETE、COMMIT 或 ROLLBACK。" }
sql.unsupported_expression: { en: "“%{sql}” is not supported here. Use comparisons, IN, BETWEEN, AND, OR and NOT, and +, -, * and % on integers.", zh: "此处不支持“%{sql}”。请使用比较、IN、BETWEEN、AND、OR、NOT，以及整数的 +、-、*、%。" }
sql.unsupported_columns: { en: "Selecting “%{sql}” is not supported. Select *, columns, count(*) or the sum of the values.", zh: "不支持查询“%{sql}”。可以查询 *、列名、count(*) 或数值列的 sum。" }
sql.key_update: { en: "“%{sql}” is not supported. Set only the integer column; to change a key, delete the row and insert it.", zh: "不支持“%{sql}”。只能修改整数列；要修改主键，请先删除该行再插入。" }
sql.divisor: { en: "“%{sql}” is not supported. The divisor must be a number other than 0.", zh: "不支持“%{sql}”。除数必须是不为 0 的常数。" }
sql.both_columns: { en: "INSERT needs exactly a key and a value, not %{sql}.", zh: "INSERT 须恰好给出主键和数值，而不是 %{sql}。" }
sql.integer: { en: "Expected an integer of at most 64 bits, not %{sql}.", zh: "此处应为不超过 64 位的整数，而不是 %{sql}。" }
sql.text: { en: "%{sql} cannot be a key of this table. Use 1 to 8 ASCII letters, digits or underscores in single quotes, such as 'x', but not 'all'.", zh: "%{sql} 不能作为这张表的键。请用单引号括起 1 到 8 个英文字母、数字或下划线，例如 'x'，但不能是 'all'。" }
sql.table_shape: { en: "The table %{sql} needs exactly a primary key and an integer column, as in (id int PRIMARY KEY, value int).", zh: "表 %{sql} 须恰好有一个主键和一个整数列，例如 (id int PRIMARY KEY, value int)。" }
sql.column_type: { en: "The type %{sql} is not supported. Use int; the key may also be text.", zh: "不支持类型 %{sql}。请使用 int，主键也可以用 text。" }
sql.name: { en: "The name %{sql} is not supported. Use at most 64 letters, digits and underscores.", zh: "不支持名称 %{sql}。请使用不超过 64 个文字、数字或下划线。" }
sql.one_table: { en: "“%{sql}” is not supported here. A run has one table, so start the script with its only CREATE TABLE.", zh: "此处不支持“%{sql}”。每次模拟只有一张表，请把唯一的 CREATE TABLE 放在脚本开头。" }
sql.needs_session: { en: "“%{sql}” cannot be part of the setup. Mark its session, as in “-- T1”.", zh: "“%{sql}”不能用于初始化。请标明它所属的会话，例如“-- T1”。" }
sql.no_session: { en: "This run has no session %{sql}. Paste the whole script at once, or add clients in Parameters.", zh: "此次模拟没有会话 %{sql}。请一次粘贴整个脚本，或在“参数”中增加客户端。" }
sql.too_many_sessions: { en: "Use the sessions T1 to T%{most}. “either” takes the number after the last one.", zh: "请使用会话 T1 到 T%{most}。“either”占用最后一个会话之后的编号。" }
sql.too_many_statements: { en: "A script has at most %{most} statements; shorten it.", zh: "脚本最多包含 %{most} 条语句，请缩短。" }
sql.too_large: { en: "A script has at most %{most} KiB; shorten it.", zh: "脚本最大为 %{most} KiB，请缩短。" }
sql.too_complex: { en: "The statement is too complex. Use at most %{most} words and operators, 100 rows or list items, and few nested parentheses.", zh: "语句过于复杂。最多使用 %{most} 个单词和运算符、100 行或列表项，并减少括号嵌套。" }
sql.empty: { en: "The script has no statement. Start it with CREATE TABLE.", zh: "脚本中没有语句。请以 CREATE TABLE 开头。" }
sql.other_protocol: { en: "Only a single run of “Isolation levels” takes SQL.", zh: "只有“隔离级别”的单次模拟可以执行 SQL。" }

# Results
sql.result.waits: { en: "waits", zh: "等待" }
sql.result.done: { en: "ok", zh: "成功" }
sql.result.no_rows: { en: "no rows", zh: "没有结果" }
sql.result.one_row: { en: "1 row", zh: "1 行" }
sql.result.rows: { en: "%{count} rows", zh: "%{count} 行" }

# Reports
sql.found: { en: "Sessions found: %{sessions}.", zh: "识别到的会话：%{sessions}。" }
sql.sessions: { en: "%{count} (%{names})", zh: "%{count} 个（%{names}）" }
sql.sessions.unmarked: { en: "%{count}; mark several with “-- T1”, “-- Session 2” or “T1:”", zh: "%{count} 个；多个会话请用“-- T1”“-- 会话2”或“T1:”标明" }
sql.left_open: { en: "Still open at the end: %{names}. Most anomalies are found only at a commit, so add COMMIT.", zh: "结束时仍未完成的事务：%{names}。多数异常要到提交时才能发现，请补上 COMMIT。" }
sql.about: { en: "“%{sql}”: %{note}", zh: "“%{sql}”：%{note}" }
sql.joined: { en: "%{first} %{second}", zh: "%{first}%{second}" }
sql.note.remark: { en: "A comment names session %{other}, but was read as a remark: the statement runs in T%{own}. To move it, put a mark before it.", zh: "注释提到了会话 %{other}，但被当作说明文字：这条语句在 T%{own} 中执行。如需更改，请在语句前加上标记。" }
sql.note.implicit_commit: { en: "MySQL commits the open transaction before a BEGIN, so a COMMIT was added.", zh: "MySQL 会在 BEGIN 之前提交进行中的事务，因此补上了一条 COMMIT。" }
sql.note.repeated_begin: { en: "This BEGIN is ignored, because its session is already in a transaction; MySQL would commit that first. Is a session's mark missing?", zh: "该会话已在事务中，这条 BEGIN 被忽略；MySQL 则会先提交该事务。是否漏写了会话标记？" }
sql.note.page_locks: { en: "PostgreSQL's predicate locks cover a whole page, so this insert can make a commit fail although the keys differ. To see that, switch on the parameter “Predicate locks cover the index page” (page_locks).", zh: "PostgreSQL 的谓词锁覆盖整页，即使键不同，这条插入也可能使某个提交失败。开启参数“谓词锁覆盖整个索引页”（page_locks）即可看到。" }
sql.note.scan_order: { en: "Rows are locked in key order here, but in storage order in PostgreSQL. It may hold other locks while it waits, and so deadlock differently.", zh: "这里按键的顺序锁定各行，PostgreSQL 则按存储顺序。它等待时持有的锁可能不同，是否死锁也可能不同。" }
sql.note.collation: { en: "Keys are case-sensitive here. By default MySQL ignores case, so it may find, lock or order other rows.", zh: "这里的键区分大小写。MySQL 默认不区分，因此找到、锁定的行及其顺序可能不同。" }
sql.note.same_value: { en: "This update changes nothing, but adds a version here. MySQL adds none, so the transaction's later reads may still see its snapshot.", zh: "这条更新没有改变值，这里仍添加了一个版本。MySQL 不添加，因此该事务之后的读可能仍看到其快照。" }
sql.note.generated_key: { en: "The key 0 is stored as it is. If the column has AUTO_INCREMENT, MySQL generates a new key instead.", zh: "键 0 被原样存入。如果该列带有 AUTO_INCREMENT，MySQL 会改为生成新的键。" }
sql.note.unsigned_condition: { en: "Conditions are computed with signs here. MySQL fails with error 1690 if subtracting from an unsigned column gives less than 0.", zh: "这里的条件按有符号数计算。在 MySQL 中，无符号列相减小于 0 时会报错 1690。" }
sql.note.deferred: { en: "The primary key is checked at once, not deferred. A duplicate key that fails or waits here may succeed in PostgreSQL.", zh: "主键约束会立即检查，不会推迟。这里因键重复而失败或等待的语句，在 PostgreSQL 中可能成功。" }
sql.note.column_order: { en: "Each row is shown as key=value, although the server returns the value first.", zh: "每行都显示为“键=值”，而数据库会先返回值。" }
sql.note.differs: { en: "A real server may give another result.", zh: "真实的数据库可能给出不同的结果。" }

# Prompts
sql.prompt.label: { en: "SQL for %{client}", zh: "%{client} 的 SQL" }
sql.prompt.placeholder: { en: "SQL or a script", zh: "SQL 或脚本" }
sql.prompt.help: { en: "Enter runs it, Shift+Enter adds a line, and ↑ recalls earlier input. In a script, mark sessions with “-- T1” or “T1:”.", zh: "按 Enter 执行，Shift+Enter 换行，↑ 调出之前的输入。脚本中用“-- T1”或“T1:”标明会话。" }
sql.prompt.previous: { en: "Previous input", zh: "上一条输入" }
sql.prompt.run: { en: "Run", zh: "执行" }
sql.prompt.queued: { en: "%{client} is still waiting. This statement runs when the previous one has ended.", zh: "%{client} 仍在等待。上一条语句结束后，这条语句才会执行。" }
