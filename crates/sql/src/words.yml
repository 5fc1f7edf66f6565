# Errors
sql.unknown_table: { en: "%{message}. The table is %{table}. CREATE TABLE starts a run with another.", zh: "%{message}. 当前的表是 %{table}。用 CREATE TABLE 可以换一张表重新开始。" }
sql.unknown_column: { en: "%{message}. The table is %{table}.", zh: "%{message}. 当前的表是 %{table}。" }
sql.unsupported: { en: "“%{sql}” is not supported; leave it out.", zh: "不支持“%{sql}”，请去掉它。" }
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

# Prompts
sql.prompt.label: { en: "SQL for %{client}", zh: "%{client} 的 SQL" }
sql.prompt.placeholder: { en: "SQL or a script", zh: "SQL 或脚本" }
sql.prompt.help: { en: "Enter runs it, Shift+Enter adds a line, and ↑ recalls earlier input. In a script, mark sessions with “-- T1” or “T1:”.", zh: "按 Enter 执行，Shift+Enter 换行，↑ 调出之前的输入。脚本中用“-- T1”或“T1:”标明会话。" }
sql.prompt.previous: { en: "Previous input", zh: "上一条输入" }
sql.prompt.run: { en: "Run", zh: "执行" }
sql.prompt.queued: { en: "%{client} is still waiting. This statement runs when the previous one has ended.", zh: "%{client} 仍在等待。上一条语句结束后，这条语句才会执行。" }
