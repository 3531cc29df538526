import asyncio, os

from aiohttp import ClientSession, ClientTimeout, web
from chancy import Chancy, Queue, Worker, job
from chancy.plugins.leadership import Leadership
from chancy.plugins.recovery import Recovery
from psycopg.rows import dict_row

chancy = Chancy(os.environ["DATABASE_URL"], plugins=[Leadership(poll_interval=1, timeout=4), Recovery(poll_interval=1)])


@job(max_attempts=100)
async def charge(*, id: str, amount: int):
    async with ClientSession(timeout=ClientTimeout(5), raise_for_status=True) as http:
        await http.post(os.environ["BANK_URL"] + "/charges", json={"order": id, "amount": amount}, headers={"Idempotency-Key": id})
    async with chancy.pool.connection() as connection:
        await connection.execute("UPDATE orders SET status = 'paid' WHERE id = %s", [id])


async def orders(request):
    order = await request.json()
    async with chancy.pool.connection() as connection, connection.transaction():
        cursor = connection.cursor(row_factory=dict_row)
        await cursor.execute("INSERT INTO orders VALUES (%(id)s, %(amount)s) ON CONFLICT DO NOTHING", order)
        if cursor.rowcount:
            await chancy.push_ex(cursor, charge.job.with_kwargs(**order))
    return web.json_response({}, status=202)


async def main():
    async with chancy:
        await chancy.migrate()
        await chancy.declare(Queue("default", executor=Chancy.Executor.Async, polling_interval=1))
        async with Worker(chancy, heartbeat_poll_interval=1, heartbeat_timeout=4, backoff_max=2) as worker:
            api = web.Application()
            api.router.add_post("/orders", orders)
            runner = web.AppRunner(api)
            await runner.setup()
            await web.TCPSite(runner, "127.0.0.1", int(os.environ["PORT"])).start()
            await worker.wait_for_shutdown()


asyncio.run(main())
