%% The workloads of bench/harness/driver.py: a gen_server on one node, and its callers on another.
%%
%% The driver reads one workload per line, and prints a JSON object with its figures and counts.
-module(workloads).
-behaviour(gen_server).
-export([receiver/0, driver/0, init/1, handle_call/3, handle_cast/2]).

-define(SERVER, {?MODULE, 'receiver@127.0.0.1'}).
-define(TIMEOUT_MS, 30000).
-define(WARM_ASKS, 200).

receiver() ->
    {ok, _} = gen_server:start({local, ?MODULE}, ?MODULE, [], []),
    io:format("Erlang/OTP ~s~n", [erlang:system_info(otp_release)]),
    io:get_line(""),
    halt().

%% The state counts tells, asks, payload bytes and misplaced tells.
%% Each handler yields to the scheduler once, as those in Python suspend once.
init([]) -> {ok, {0, 0, 0, 0}}.

handle_call(count, _From, {Tells, Asks, Bytes, Misplaced}) ->
    erlang:yield(),
    {reply, Tells, {Tells, Asks + 1, Bytes, Misplaced}};
handle_call(take_totals, _From, Totals) ->
    {reply, tuple_to_list(Totals), {0, 0, 0, 0}}.

handle_cast({blob, Tells, Data}, {Tells, Asks, Bytes, Misplaced}) ->
    erlang:yield(),
    {noreply, {Tells + 1, Asks, Bytes + byte_size(Data), Misplaced}};
handle_cast({blob, _, Data}, {Tells, Asks, Bytes, Misplaced}) ->
    erlang:yield(),
    {noreply, {Tells + 1, Asks, Bytes + byte_size(Data), Misplaced + 1}}.

driver() ->
    case io:read("") of
        {ok, {Row, ForNs}} ->
            [ask() || _ <- lists:seq(1, ?WARM_ASKS)],
            take_totals(),
            Begun = now_ns(),
            {Tells, Asks, Spans} = run(Row, Begun + ForNs),
            Elapsed = now_ns() - Begun,
            io:format(
                "{\"tells\": ~w, \"asks\": ~w, \"ns\": ~w, \"seen\": ~w, \"spans_ns\": ~w}~n",
                [Tells, Asks, Elapsed, take_totals(), Spans]),
            driver();
        eof ->
            halt()
    end.

run({ask, 1}, End) ->
    Spans = spans(now_ns(), End, []),
    {0, length(Spans), Spans};
run({ask, Callers}, End) ->
    Parent = self(),
    Pids = [spawn_link(fun() -> Parent ! {self(), asks(End, 1)} end) || _ <- lists:seq(1, Callers)],
    {0, lists:sum([receive {Pid, Count} -> Count end || Pid <- Pids]), []};
run({tell, Size, Window}, End) ->
    Tells = windows(End, binary:copy(<<"x">>, Size), Window, 0, []),
    {Tells, Tells div Window, []}.

spans(At, End, Spans) ->
    ask(),
    case now_ns() of
        Now when Now < End -> spans(Now, End, [Now - At | Spans]);
        Now -> [Now - At | Spans]
    end.

asks(End, Count) ->
    ask(),
    case now_ns() < End of
        true -> asks(End, Count + 1);
        false -> Count
    end.

%% Each window of casts is closed by a call, and the sender waits while three are unanswered.
windows(End, Data, Window, Told, [Newest, Older, Oldest]) ->
    await(Oldest),
    windows(End, Data, Window, Told, [Newest, Older]);
windows(End, Data, Window, Told, Open) ->
    case Told =:= 0 orelse now_ns() < End of
        true ->
            [gen_server:cast(?SERVER, {blob, N, Data}) || N <- lists:seq(Told, Told + Window - 1)],
            Closing = gen_server:send_request(?SERVER, count),
            windows(End, Data, Window, Told + Window, [Closing | Open]);
        false ->
            lists:foreach(fun await/1, Open),
            Told
    end.

ask() -> gen_server:call(?SERVER, count, ?TIMEOUT_MS).

await(Request) -> {reply, _} = gen_server:wait_response(Request, ?TIMEOUT_MS).

take_totals() -> gen_server:call(?SERVER, take_totals, ?TIMEOUT_MS).

now_ns() -> erlang:monotonic_time(nanosecond).
